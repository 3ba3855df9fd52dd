// The blocking driver of resmgr/procedure: commits through the session, waits, and turns signals into an outcome.
#include "cli/resource_admin/run_procedure.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "cli/support/deferred_signals.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/client.hpp"

namespace relevo::cli::resource_admin {
namespace {

using procedure::Outcome;
using procedure::Step;

/// A signal does not end a request to the resource manager, so a wait consists of requests of at most this length.
constexpr Duration signal_check_interval = std::chrono::seconds(1);

Outcome wait_for_idle_cluster(resmgr::Client& client, Duration limit) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  for (Duration left = limit; DeferredSignals::received() == 0;) {
    const auto idle = client.wait_idle(std::min(left, signal_check_interval));
    if (idle || idle.error().kind != ErrorKind::timeout) return Outcome::of(idle);
    left = deadline - std::chrono::steady_clock::now();
    if (left < std::chrono::milliseconds(1))
      return Outcome::of(fail(ErrorKind::timeout, msg::client::cluster_busy(to_ms(limit))));
  }
  return {Outcome::Kind::interrupted};
}

Status run_steps(session::Session& session, procedure::Procedure& procedure, const ProcedureOptions& options) {
  const auto next = [&](const Outcome& outcome) {
    auto step = procedure.next(session.document(), io::local_now(), outcome);
    if (options.before_step && (step.kind == Step::Kind::commit || step.kind == Step::Kind::wait))
      options.before_step(step);
    return step;
  };
  for (auto step = next({});;) {
    if (step.kind == Step::Kind::done) return {};
    if (step.kind == Step::Kind::failed) return pass(step.error);
    Outcome outcome;
    if (step.kind == Step::Kind::wait) {
      outcome = wait_for_idle_cluster(session.client(), options.wait_limit);
    } else {
      // After a conflict, update() pauses, reads the CIB and asks for the edit again.
      outcome = Outcome::of(session.update(options.client, [&, is_retry = false]() mutable -> Result<cib::Edit> {
        if (std::exchange(is_retry, true)) step = next({Outcome::Kind::conflict});
        return step.kind == Step::Kind::commit ? step.edit : cib::Edit{};
      }));
      if (step.kind != Step::Kind::commit) continue;
      if (outcome.kind == Outcome::Kind::succeeded && options.after_commit) options.after_commit(step);
    }
    if (const auto read = session.refresh(); !read) return procedure.abandon(outcome, read.error());
    step = next(outcome);
  }
}

}  // namespace

Status run_procedure(session::Session& session, procedure::Procedure& procedure, const ProcedureOptions& options) {
  auto result = [&] {
    const DeferredSignals signals;
    return run_steps(session, procedure, options);
  }();
  if (DeferredSignals::received() == 0) return result;
  if (!result) print_progress("\nError: " + result.error().message + "\n");
  DeferredSignals::raise_received();
  return result;
}

void print_progress(const std::string& text) { (void)std::fputs(text.c_str(), stderr); }

}  // namespace relevo::cli::resource_admin
