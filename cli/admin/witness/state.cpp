// Polls the member `quorum.witness` of the status report.
#include "cli/admin/witness/state.hpp"

#include "cli/hostd/protocol/reply.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/witness_command.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::witness_admin {
namespace {

/// A check consists of several requests, and one that gets no answer ends after 8 s.
constexpr std::chrono::seconds check_timeout{25};

}  // namespace

UserMessage State::obstacle() const {
  if (name == "ready") return {};
  if (is_alone) return msg::witness_command::node_offline(peer);
  return trouble.empty() ? msg::witness_command::check_incomplete(name) : trouble;
}

std::optional<State> read_state(const io::Root& root) {
  const auto report = supervisor::ask_ring(root, 5s);
  if (!report) return std::nullopt;
  const auto witness = hostd::object_of(hostd::object_of(*report, "quorum"), "witness");
  if (witness.empty()) return std::nullopt;
  const auto ring = supervisor::summarize(*report);
  State state{.name = resmgr::text_of(witness, "state"),
              .location = resmgr::text_of(witness, "location"),
              .node = ring.node,
              .is_alone = ring.members.size() < 2,
              .is_quorate = ring.quorate,
              .awaits_sync = witness.value("awaits_sync", false),
              .checks = resmgr::number_of(witness, "checks"),
              .quorum_reason = ring.quorum_reason};
  std::vector<UserMessage> troubles;
  for (const auto& node : report->value("nodes", nlohmann::json::array())) {
    const auto name = resmgr::text_of(node, "name");
    if (name != ring.node) state.peer = name;
    if (resmgr::number_of(node, "id") == resmgr::number_of(witness, "holder")) state.holder = name;
    if (const auto text = resmgr::text_of(witness, name == ring.node ? "trouble" : "peer_trouble"); !text.empty())
      troubles.push_back(msg::general::context(name, text));
  }
  if (!troubles.empty()) state.trouble = join_messages(troubles, "; ");
  return state;
}

std::optional<State> run_check(const io::Root& root) {
  auto state = read_state(root);
  if (!state || state->is_alone) return state;
  const auto daemon = RingDaemon::connect(root.prefix);
  const auto begun = daemon ? (*daemon)->command("witness-check") : pass(daemon.error());
  auto undecided_at = std::chrono::steady_clock::now();
  const auto has_ended = [&, before = state->checks] {
    state = read_state(root);
    if (!state || state->is_alone || (state->checks != before && state->name == "ready")) return true;
    // The peer reports its previous problem until it has finished the check too.
    const auto now = std::chrono::steady_clock::now();
    if (state->checks == before || state->trouble.empty()) undecided_at = now;
    return now - undecided_at >= 2s;
  };
  // The result of an earlier check must not count as that of this one.
  if (!(begun && wait_until(has_ended, check_timeout, 50ms)) && state && state->name == "ready")
    state->name = "opening";
  return state;
}

Status check_ready(const io::Root& root) {
  const auto state = run_check(root);
  return !state || state->obstacle().empty() ? Status() : fail(msg::witness_command::not_ready(state->obstacle()));
}

Status check_node_may_stop(const io::Root& root, const std::string& node) {
  const auto state = run_check(root);
  if (!state || state->is_alone || state->obstacle().empty()) return {};
  const auto& remaining = node == state->peer ? state->node : state->peer;
  if (state->holder == remaining) return {};
  return fail(ErrorKind::no_quorum, msg::witness_command::could_not_claim(remaining, state->obstacle()));
}

Result<State> check_may_retire(const io::Root& root, const std::function<Error(const std::string&)>& if_alone) {
  const auto state = run_check(root);
  if (!state) return fail(msg::witness_command::state_unknown());
  if (state->is_alone && if_alone) return pass(if_alone(state->peer));
  // The peer has left during the check.
  if (state->is_alone && !state->is_quorate)
    return fail(ErrorKind::no_quorum, msg::witness_command::removal_needs_quorum(state->quorum_reason));
  // Only the witness's state makes the CIB of an unblocked node win the next sync. Each node forgets it with the
  // witness, and the peer may be that node.
  if (state->awaits_sync && !state->is_alone) return fail(msg::witness_command::cibs_not_in_sync());
  if (state->awaits_sync || (state->is_alone && state->name != "holding"))
    return fail(msg::witness_command::removal_needs_sync(state->peer));
  return *state;
}

void warn_if_log_stays_open(const State& state) {
  // A node that is alone runs no check, so it may not have noticed an outage yet.
  if (!state.trouble.empty() || state.is_alone) print_warning(msg::witness_command::log_left_open(state.location));
}

void wait_for_claim(const io::Root& root, std::chrono::seconds limit) {
  const auto config = supervisor::check_config(root);
  const auto witness = config ? config->quorum.device.witness : std::nullopt;
  if (!witness) return;
  std::optional<State> state;
  const auto is_decided = [&] {
    state = read_state(root);
    if (!state || state->is_quorate) return true;
    return state->name != "claiming" && state->name != "holding" && (state->name != "waiting" || !witness->late_claim);
  };
  if (!is_decided() && limit > 0s) {
    say("Waiting for the vote of the witness...");
    if (wait_until(is_decided, limit, 100ms) && state && state->is_quorate)
      (void)wait_until([&] { return supervisor::resmgr_has_quorum(root); }, 5s, 20ms);
  }
  if (state && !state->is_quorate) print_warning(state->quorum_reason);
}

}  // namespace relevo::cli::witness_admin
