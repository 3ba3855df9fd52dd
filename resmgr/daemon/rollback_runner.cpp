// Evaluates a copy of the CIB on a helper thread, because the scheduler must not delay the event loop.
#include "resmgr/daemon/rollback_runner.hpp"

#include "common/io/local_time.hpp"
#include "resmgr/cib/client_name.hpp"

namespace relevo::resmgr {
namespace {

/// The local socket numbers its connections from 1, so it never uses this one.
constexpr controller::ConnectionId rollback_connection(UINT64_MAX);
constexpr auto rollback_poll_interval = std::chrono::seconds(1);

}  // namespace

RollbackRunner::RollbackRunner(io::Loop& loop, const controller::Controller& controller, OnInput on_input,
                               OnEvent on_event)
    : loop_(loop),
      controller_(controller),
      on_input_(std::move(on_input)),
      on_event_(std::move(on_event)),
      timer_(loop) {}

void RollbackRunner::observe(const controller::Output& output) {
  change_number_ = output.change_number;
  for (const auto& reply : output.replies)
    if (sent_ && reply.connection == rollback_connection && reply.id == last_request_)
      finish_step(!std::holds_alternative<Error>(reply.answer));
  if (!is_busy_) schedule();
}

void RollbackRunner::schedule() {
  is_busy_ = manifest::has_rollback(controller_.document());
  if (is_busy_)
    timer_.after(rollback_poll_interval, [this] { evaluate(); });
  else
    failures_ = {};
}

void RollbackRunner::evaluate() {
  auto snapshot = controller_.snapshot();
  if (!snapshot.synced || !snapshot.quorate) return schedule();
  const auto context = std::make_shared<manifest::RollbackContext>(
      manifest::RollbackContext{io::local_time(loop_.wall()), controller_.is_leader(), snapshot.idle, failures_});
  const auto step = std::make_shared<std::optional<manifest::RollbackStep>>();
  loop_.offload(
      [step, context, text = std::move(snapshot.cib)] {
        const auto document = cib::Document::parse(text);
        if (!document) return;
        context->failures = manifest::observe_failures(*document, context->failures, context->now);
        *step = manifest::next_rollback_step(*document, *context);
      },
      [this, step, context] {
        failures_ = context->failures;
        sent_ = std::move(*step);
        if (!sent_) return schedule();
        on_input_(
            controller::ClientRequest{rollback_connection, ++last_request_, controller::ApplyRequest{sent_->change}});
      },
      io::Loop::Helping::configuration);
}

/// After a refusal, the record is still in the CIB unless another node has acted, so the next evaluation tries again.
void RollbackRunner::finish_step(bool succeeded) {
  const auto step = *std::exchange(sent_, std::nullopt);
  is_busy_ = false;
  if (!succeeded) return;
  controller::Output output;
  output.change_number = change_number_;
  output.notes.push_back(step.event);
  output.told.push_back({step.event.message, "rollback-" + cib::configuration_version(controller_.version()), true});
  on_event_(output);
  for (const auto& resource : step.cleanup)
    on_input_(controller::ClientRequest{rollback_connection, ++last_request_,
                                        controller::CleanupRequest{resource, "", false}});
}

}  // namespace relevo::resmgr
