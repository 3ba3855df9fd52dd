// The blocking driver of resmgr/procedure: commits through the session, waits, and turns signals into an outcome.
#include "cli/admin/resource/run_procedure.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "cli/support/interrupt.hpp"
#include "cli/support/process.hpp"
#include "common/message/codes/client.hpp"

namespace relevo::cli::resource_admin {
namespace {

using procedure::Outcome;
using procedure::Step;

/// A signal does not end a request to the resource manager, so a wait consists of requests of at most this length.
constexpr Duration signal_check_interval = std::chrono::seconds(1);

Outcome wait_for_idle_cluster(resmgr::Client& client, Duration limit, bool is_interruptible) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  for (Duration left = limit; !is_interruptible || DeferredSignals::received() == 0;) {
    const auto idle = client.wait_idle(std::min(left, signal_check_interval));
    if (idle || idle.error().kind != ErrorKind::timeout) return Outcome::of(idle);
    left = deadline - std::chrono::steady_clock::now();
    if (left < std::chrono::milliseconds(1))
      return Outcome::of(fail(ErrorKind::timeout, msg::client::cluster_busy(to_ms(limit))));
  }
  return {Outcome::Kind::interrupted};
}

Status run_steps(session::Session& session, procedure::StepMachine& procedure, const ProcedureOptions& options) {
  const auto next = [&](const Outcome& outcome) {
    auto step = procedure.next(session.document(), session.conditions(), outcome);
    if (options.before_step) options.before_step(step);
    return step;
  };
  // The waits of the revert that a signal causes must not be interrupted by that same signal.
  bool is_interruptible = options.defers_signals;
  auto step = next({});
  while (!step.is_last()) {
    Outcome outcome;
    const bool may_interrupt = is_interruptible && step.stage != Step::Stage::revert;
    // A machine that has committed an edit expects its interruption in the wait that follows.
    if (may_interrupt && DeferredSignals::received() != 0 &&
        (step.kind == Step::Kind::pause || step.kind == Step::Kind::perform)) {
      outcome.kind = Outcome::Kind::interrupted;
    } else if (step.kind == Step::Kind::perform) {
      outcome = Outcome::of(step.perform());
    } else if (step.kind == Step::Kind::wait) {
      outcome =
          wait_for_idle_cluster(session.client(), step.time == 0s ? options.wait_limit : step.time, may_interrupt);
    } else if (step.kind == Step::Kind::pause) {
      pause_for(std::chrono::duration_cast<std::chrono::milliseconds>(step.time));
    } else if (step.kind == Step::Kind::ask_nodes) {
      const auto answer = options.ask_nodes(step.request);
      outcome = answer ? Outcome{.answer = *answer} : Outcome::of(pass(answer.error()));
    } else {
      // After a conflict, update() pauses, reads the CIB and asks for the edit again.
      outcome = Outcome::of(session.update(options.client, [&, is_retry = false]() mutable -> Result<cib::Edit> {
        if (std::exchange(is_retry, true)) step = next({Outcome::Kind::conflict});
        return step.kind == Step::Kind::commit ? step.edit : cib::Edit{};
      }));
      if (step.kind != Step::Kind::commit) continue;
      if (outcome.has_succeeded() && options.after_commit) options.after_commit(step);
    }
    is_interruptible = is_interruptible && outcome.kind != Outcome::Kind::interrupted;
    if (const auto read = session.refresh(); !read) outcome.read_error = read.error();
    step = next(outcome);
  }
  return step.result();
}

}  // namespace

Status run_procedure(session::Session& session, procedure::StepMachine& procedure, const ProcedureOptions& options) {
  if (!options.defers_signals) return run_steps(session, procedure, options);
  auto result = [&] {
    const DeferredSignals signals(options.interrupt_notice);
    return run_steps(session, procedure, options);
  }();
  if (DeferredSignals::received() == 0) return result;
  if (!result) print_progress("\nError: " + result.error().message + "\n");
  DeferredSignals::raise_received();
  return result;
}

void print_progress(const std::string& text) { (void)std::fputs(text.c_str(), stderr); }

}  // namespace relevo::cli::resource_admin
