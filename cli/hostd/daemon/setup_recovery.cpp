// Queries the outcome of a prepared setup, and passes it to the helper.
#include "cli/hostd/daemon/setup_recovery.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration setup_outcome_delay = 10s, setup_retry = 2s;

}  // namespace

void SetupRecovery::resolve() {
  helper_.request(ops.node_state, {}, [this](const auto& state) {
    if (!state.ok()) return timer_.after(setup_retry, [this] { resolve(); });
    const PreparedSetup& staged = state.answer.prepared;
    if (staged.id.empty()) return;
    hosts_.request_each({staged.from}, ops.setup_outcome, {staged.id}, [this, staged](const auto& replies) {
      const auto& outcome = replies.at(staged.from).answer.outcome;
      if (outcome == "commit" || outcome == "abort")
        helper_.request(outcome == "commit" ? ops.commit_setup : ops.abort_setup, {staged.id}, [](const auto&) {});
      timer_.after(setup_retry, [this] { resolve(); });
    });
  });
}

void SetupRecovery::schedule() {
  timer_.after(setup_outcome_delay, [this] { resolve(); });
}

}  // namespace relevo::cli::hostd
