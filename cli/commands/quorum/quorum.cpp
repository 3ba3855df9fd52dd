// The table of `relevo quorum`.
#include "cli/commands/quorum/quorum.hpp"

#include "cli/commands/quorum/change.hpp"
#include "cli/commands/quorum/device.hpp"
#include "cli/commands/quorum/edits.hpp"
#include "cli/commands/quorum/votes.hpp"
#include "cli/commands/quorum/witness.hpp"
#include "cli/reports/quorum_config.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"

namespace relevo::cli::quorum {
namespace {

int update(const Arguments& args) {
  const auto target = target_of(args);
  return change_quorum(target, [&](const auto& file) { return with_quorum_options(file, args.words()); });
}

int config(const Arguments& args) {
  const auto file = cluster_admin::read_config(target_of(args));
  if (!file) return print_error(file.error());
  fmt::print("{}", reports::quorum_config_text(file->sections));
  return exit_ok;
}

}  // namespace

CommandTable commands() {
  return {
      Command("config", "Show the quorum options in the configuration file of this node", config,
              Usage("", 0, 0,
                    "Show the quorum options in the configuration file of this node.\n\n"
                    "Example:\n"
                    "  relevo quorum config",
                    {root_option, {"--corosync_conf FILE", "Read FILE instead of the configuration of this node"}})),
      Command(
          "update", "Change the quorum options", update,
          Usage("OPTION=VALUE...", 0, any_number,
                "Change quorum options on all online nodes. An empty value removes an option.\n"
                "The options are auto_tie_breaker, last_man_standing, last_man_standing_window and wait_for_all.\n\n"
                "Example:\n"
                "  relevo quorum update wait_for_all=1",
                target_options())),
      expected_votes_command(),
      unblock_command(),
      {"device", "Add or remove the quorum device (arbiter), or show its status", device_commands},
      {"witness", "Use a bucket or a file share as the third vote of two nodes", witness_commands},
  };
}

}  // namespace relevo::cli::quorum
