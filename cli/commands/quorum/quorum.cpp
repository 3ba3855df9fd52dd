// The tables of `relevo quorum` and `relevo quorum device`.
#include "cli/commands/quorum/quorum.hpp"

#include "cli/commands/quorum/device.hpp"
#include "cli/commands/quorum/votes.hpp"
#include "cli/reports/quorum_config.hpp"
#include "cli/session/config_change.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/quorum_command.hpp"

namespace relevo::cli::quorum {
namespace {

using Args = std::vector<std::string>;

/// Each of the two steps below is agreed on by all nodes; one that did both at once would be no safer.
int update(const Args&) {
  return print_error({msg::quorum_command::device_update_unsupported(), ErrorKind::unsupported});
}

int heuristics(const Args&) {
  return print_error({msg::quorum_command::heuristics_unsupported(), ErrorKind::unsupported});
}

int device(const Args& args) {
  static const CommandTable table = {
      {"add", "Add a quorum device (arbiter) to the cluster", device_add},
      {"remove", "Remove the quorum device from the cluster", device_remove},
      {"status", "Show the connection to the quorum device, and its vote", device_status},
      {"update", "", update},
      {"heuristics", "", heuristics},
  };
  return run_command("relevo quorum device", table, args);
}

int config(const Args& args) {
  std::string root;
  Options options("relevo quorum config",
                  "Show the quorum options in the configuration file of this node.\n\n"
                  "Example:\n"
                  "  relevo quorum config");
  options.value("--root", "DIR", "Use the files under DIR instead of /", root);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto file = session::read_config_file(io::find_root(root));
  if (!file) return print_error(file.error());
  const auto sections = config::parse_sections(file->text, file->path);
  if (!sections) return print_error(sections.error());
  fmt::print("{}", reports::quorum_config_text(*sections));
  return exit_ok;
}

}  // namespace

CommandTable commands() {
  return {
      {"config", "Show the quorum options in the configuration file of this node", config},
      {"expected-votes", "Set the number of expected votes in the running cluster", expected_votes},
      {"unblock", "Stop waiting for nodes that have not joined since the cluster started", unblock},
      {"device", "Add or remove the quorum device (arbiter), or show its status", device},
  };
}

}  // namespace relevo::cli::quorum
