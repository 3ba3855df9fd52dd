// Lets a later level for the watchdog run beside a power level (rule P15 in docs/internals/safety.md).
//
// A management board often loses power together with its server, and its calls then time out for a minute. Either
// level is a proof by itself, so the first success ends the job.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "resmgr/fencer/delays.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::fencer {

const Device* Job::overlapping_device() const {
  // A test must show whether the device works, so the watchdog must not reset the target first.
  if (!request_.owner_restores_power || request_.tests_devices || request_.purpose != Purpose::fence ||
      request_.action == "on" || overlap_.is_over)
    return nullptr;
  return device_that_overlaps(levels_);
}

bool Job::overlaps(const Call& call) const { return overlap_.run && overlap_.run->matches(call.node, call.operation); }

/// The delays decide which of two nodes survives. A write to a disk before they have ended would reverse that.
void Job::plan_overlap(Instant step_begins) {
  overlap_.begins.reset();
  if (overlap_.run || overlapping_device() == nullptr) return;
  auto begins = step_begins;
  if (delays_.empty()) begins = std::max(begins, started_ + request_.delay + request_.extra_delay);
  for (const auto& step : steps_) {
    const auto& device = levels_.front()[step.device];
    if (!is_fencing_task(step.task)) continue;
    const auto& parameters = device.runners.front().parameters;
    begins += agent_delay(parameters);
    if (request_.delay.count() >= 0 && !delays_.contains(device.id))
      begins += delay_range(parameters, request_.target).most;
  }
  overlap_.begins = begins + first_try;
}

std::vector<Call> Job::advance_overlap(Instant now) {
  if (overlap_.run && now >= overlap_.run->deadline) forbid_overlap();
  // While a claim is examined, the device has answered, and the verdict follows within seconds.
  if (!overlap_.begins || now < *overlap_.begins || claim_) return {};
  overlap_.begins.reset();
  const auto* device = overlapping_device();
  if (device == nullptr) return {};
  if (const auto delay_ends = end_of_delay(*device, now); delay_ends > now) {
    overlap_.begins = delay_ends;
    return {};
  }
  const Step step{.task = self_fencing_task(*device)};
  const auto& runner = device->runners.front();
  const auto timeout = std::max(timeout_of(runner.parameters, step.task), request_.self_fencing_timeout);
  overlap_.device = device->id;
  return {make_call(*device, runner, step, now + timeout, overlap_.run, now)};
}

void Job::on_overlap_result(const executor::OperationResult& result, Instant now) {
  if (result.exit_reason.is(msg::controller::fence_call_stale)) {
    overlap_ = {.begins = now + first_try};
  } else if (result.status == model::OpStatus::done && result.rc == model::ocf_ok) {
    outcome_ = Outcome{.success = true,
                       .devices = overlap_.device,
                       .node = overlap_.run->node,
                       .reason = join_messages(reasons_, "; "),
                       .self_fenced = true,
                       .outlets = outlets_};
    claim_.reset();
  } else {
    forbid_overlap();  // The level is tried again in its turn.
  }
}

}  // namespace relevo::fencer
