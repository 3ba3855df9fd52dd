// Sends the reload command to the membership daemon, and prints its answer.
#include "cli/admin/cluster/reload.hpp"

#include <chrono>
#include <nlohmann/json.hpp>

#include "cli/session/node_removal.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"

namespace relevo::cli::cluster_admin {

int reload_config(const std::string& root, bool as_json) {
  auto daemon = RingDaemon::connect(root, std::chrono::seconds(60));
  if (!daemon) return print_error(daemon.error(), start_hint(daemon.error()));
  const auto done = (*daemon)->command("reload");
  if (!done) return print_error(done.error(), refused_file_hint(done.error()));
  if (as_json)
    print_json({{"reloaded", true}, {"text", *done}});
  else
    print_line(done->empty() ? "The configuration has been applied to the cluster" : *done);
  // The new file may have added a node, or removed the third node or the arbiter.
  session::warn_about_fencing(root);
  return exit_ok;
}

}  // namespace relevo::cli::cluster_admin
