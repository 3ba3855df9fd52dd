// The tables of `relevo quorum` and `relevo quorum device`.
#include "cli/commands/quorum/quorum.hpp"

#include "cli/commands/quorum/change.hpp"
#include "cli/commands/quorum/device.hpp"
#include "cli/commands/quorum/edits.hpp"
#include "cli/commands/quorum/votes.hpp"
#include "cli/reports/quorum_config.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"

namespace relevo::cli::quorum {
namespace {

using Args = std::vector<std::string>;

int update(const Args& args) {
  cluster_admin::ConfigTarget target;
  Options options("relevo quorum update OPTION=VALUE...",
                  "Change quorum options on all online nodes. An empty value removes an option.\n"
                  "The options are auto_tie_breaker, last_man_standing, last_man_standing_window and wait_for_all.\n\n"
                  "Example:\n"
                  "  relevo quorum update wait_for_all=1");
  declare_target(options, target);
  Args words;
  if (const auto ended = options.parse_or_end(args, words)) return *ended;
  return change_quorum(target, [&](const auto& file) { return with_quorum_options(file, words); });
}

int device(const Args& args) {
  static const CommandTable table = {
      {"add", "Add a quorum device (arbiter) to the cluster", device_add},
      {"remove,delete", "Remove the quorum device from the cluster", device_remove},
      {"status", "Show the connection to the quorum device, and its vote", device_status},
      {"update", "", device_update},
      {"heuristics", "", device_heuristics},
  };
  return run_command("relevo quorum device", table, args);
}

int config(const Args& args) {
  cluster_admin::ConfigTarget target;
  Options options("relevo quorum config",
                  "Show the quorum options in the configuration file of this node.\n\n"
                  "Example:\n"
                  "  relevo quorum config");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", target.root);
  options.value("--corosync_conf", "FILE", "Read FILE instead of the configuration of this node", target.file);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto file = cluster_admin::read_config(target);
  if (!file) return print_error(file.error());
  fmt::print("{}", reports::quorum_config_text(file->sections));
  return exit_ok;
}

}  // namespace

CommandTable commands() {
  return {
      {"config", "Show the quorum options in the configuration file of this node", config},
      {"update", "Change the quorum options", update},
      {"expected-votes", "Set the number of expected votes in the running cluster", expected_votes},
      {"unblock", "Cancel wait_for_all, so that the cluster can gain quorum before all nodes have joined", unblock},
      {"device", "Add or remove the quorum device (arbiter), or show its status", device},
  };
}

}  // namespace relevo::cli::quorum
