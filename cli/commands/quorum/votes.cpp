// expected-votes and unblock: what is asked of the daemon, and what the operator must know before. See votes.hpp.
#include "cli/commands/quorum/votes.hpp"

#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "cli/supervisor/membership_query.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "cli/admin/witness/state.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/quorum_command.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::quorum {
namespace {

using Json = nlohmann::json;

int not_there(const Error& error) { return print_error(error, start_hint(error)); }

bool is_waiting(const Json& report) { return report.value("quorum", Json::object()).value("waiting_for_all", false); }

std::vector<std::string> missing_nodes(const Json& report) {
  std::vector<std::string> out;
  for (const auto& node : report.value("nodes", Json::array()))
    if (!node.value("member", false)) out.push_back(node.value("name", std::string("?")));
  return out;
}

/// As pcs asks: yes, no, or --force. A number is the exit code of a verb that ends here.
std::optional<int> ended_by_operator(const UserMessage& danger, bool force) {
  if (force) {
    print_warning(danger);
    return std::nullopt;
  }
  if (::isatty(STDIN_FILENO) == 0 || ::isatty(STDOUT_FILENO) == 0)
    return print_error(Error(msg::edit::forceable(danger)));
  if (says_yes(fmt::format("WARNING: {}\nType 'yes' or 'y' to proceed, anything else to cancel: ", danger)))
    return std::nullopt;
  say("Canceled");
  return exit_ok;
}

/// All members end the wait at the same place of their order, so a little after the daemon has taken the command.
Result<Json> report_after_wait(RingDaemon& daemon) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  for (;;) {
    auto report = daemon.report("status");
    if (!report || !is_waiting(*report)) return report;
    if (std::chrono::steady_clock::now() >= end)
      return fail(ErrorKind::timeout, msg::quorum_command::unblock_timeout());
    if (const auto changed = daemon.wait_for_change(std::chrono::milliseconds(200)); !changed) return pass(changed.error());
  }
}

int expected_votes(const Arguments& args) {
  const auto& words = args.words();
  if (const auto votes = parse_uint(words[0]); !votes || *votes == 0)
    return print_error({msg::quorum_command::expected_votes_invalid(words[0]), ErrorKind::invalid});
  const auto daemon = RingDaemon::connect(args.value("root"));
  if (!daemon) return not_there(daemon.error());
  const auto done = (*daemon)->command("expected-votes " + words[0]);
  return done ? exit_ok
              : print_error({msg::quorum_command::expected_votes_failed(done.error().reason), done.error().kind});
}

/// Claims the witness although the peer may have a newer configuration.
int unblock_witness(RingDaemon& daemon, const Json& report, const Arguments& args) {
  const auto danger = msg::witness_command::unblock_warning(join(missing_nodes(report), ", "));
  if (const auto ended = ended_by_operator(danger, args.has("force"))) return *ended;
  auto done = daemon.command("witness-unblock");
  if (done && is_waiting(report)) done = daemon.command("cancel-wait-for-all");
  if (!done) return print_error(done.error());
  const auto root = io::find_root(args.value("root"));
  witness_admin::State state;
  // The daemon tries for 10 s, and its last request can take another 8 s.
  if (!wait_until([&] { return (state = witness_admin::read_state(root).value_or(state)).is_quorate; }, 20s, 100ms))
    return print_error(Error(msg::witness_command::unblock_failed(state.trouble.empty() ? state.quorum_reason : state.trouble)));
  fmt::print(stderr, "Quorum unblocked\n");
  return exit_ok;
}

int unblock(const Arguments& args) {
  const auto daemon = RingDaemon::connect(args.value("root"));
  if (!daemon) return not_there(daemon.error());
  const auto report = (*daemon)->report("status");
  if (!report) return not_there(report.error());
  if (report->value("/quorum/witness/can_unblock"_json_pointer, false)) return unblock_witness(**daemon, *report, args);
  if (!is_waiting(*report)) return print_error(Error(msg::quorum_command::not_waiting()));
  const auto missing = missing_nodes(*report);
  if (missing.empty()) return print_error(Error(msg::quorum_command::no_missing_nodes()));
  const auto danger = msg::quorum_command::unblock_warning(join(missing, "', '"));
  if (const auto ended = ended_by_operator(danger, args.has("force"))) return *ended;
  if (const auto done = (*daemon)->command("cancel-wait-for-all"); !done) return print_error(done.error());
  const auto after = report_after_wait(**daemon);
  if (!after) return print_error(after.error());
  fmt::print(stderr, "Waiting for nodes canceled\n");
  const auto quorum = after->value("quorum", Json::object());
  if (quorum.value("quorate", false))
    fmt::print(stderr, "Quorum unblocked\n");
  else
    print_warning(msg::quorum_command::still_no_quorum(quorum.contains("reason")
                                                           ? verbatim(quorum.value("reason", std::string()))
                                                           : msg::quorum_command::too_few_votes()));
  return exit_ok;
}

}  // namespace

Command expected_votes_command() {
  return {"expected-votes", "Set the number of expected votes in the running cluster", expected_votes,
          Usage("VOTES", 1, 1,
                "Set the number of expected votes in the running cluster. The change is not saved in the configuration "
                "file.\n"
                "Warning: before you lower the value, power off the missing nodes. Otherwise a split-brain can corrupt "
                "data.\n"
                "See \"Recover from quorum loss\" in the manual.\n\n"
                "Example:\n"
                "  relevo quorum expected-votes 1",
                {root_option})};
}

Command unblock_command() {
  return Command(
      "unblock", "Cancel wait_for_all, so that the cluster can gain quorum before all nodes have joined", unblock,
      Usage(
          "[--force]", 0, 0,
          "Cancel wait_for_all, so that the cluster can gain quorum before all nodes have joined.\n"
          "With a witness, claim its vote. Changes that only the other node has stored are then lost.\n"
          "Warning: power off the missing nodes first. Otherwise a resource can run on two nodes and corrupt data.\n\n"
          "Example:\n"
          "  relevo quorum unblock",
          {root_option, {"--force, --yes", "Do not ask for confirmation"}}));
}

}  // namespace relevo::cli::quorum
