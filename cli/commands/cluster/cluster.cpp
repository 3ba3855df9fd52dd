// The table of `relevo cluster`.
#include "cli/commands/cluster/cluster.hpp"

#include "cli/commands/cluster/key.hpp"
#include "cli/commands/cluster/start.hpp"
#include "cli/commands/cluster/status.hpp"
#include "cli/supervisor/enable_destroy.hpp"
#include "cli/supervisor/other_stack.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/supervisor/supervisor.hpp"

namespace relevo::cli::cluster {

int run(const std::vector<std::string>& args, const CommandTable& more) {
  CommandTable table = {
      {"start", "start the cluster on this node; with --all, or names: there", start_main},
      {"stop", "hand the resources over and stop it; --all, names", supervisor::stop_main},
      {"status", "show the local daemons, the membership and quorum", status_main},
      {"enable", "start it at boot", supervisor::enable_main},
      {"disable", "do not start it at boot", supervisor::disable_main},
      {"destroy", "stop it and forget it on this node", supervisor::destroy_main},
      {"key", "list, rotate and retire the keys of the cluster", key_main},
      {"supervise", "", supervisor::supervise_main},
      {"alone", "", supervisor::check_other_stack_main},
  };
  table.insert(table.end(), more.begin(), more.end());
  return run_command("relevo cluster", table, args);
}

}  // namespace relevo::cli::cluster
