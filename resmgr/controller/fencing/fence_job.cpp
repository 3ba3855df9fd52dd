// Tracks which calls of a fencer::Job have been sent, ordered and answered.
#include "resmgr/controller/fencing/fence_job.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/power_status.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"

#include <algorithm>
#include <utility>

namespace relevo::controller {
namespace {

fencer::JobRequest with_signs(fencer::JobRequest job_request, fencer::SignsOfLife signs) {
  job_request.signs = std::move(signs);
  return job_request;
}

}  // namespace

FenceJob::FenceJob(const Replica& replica, const JobContext& context, fencer::JobRequest job_request,
                   const std::string& key, std::uint64_t seed, Instant now)
    : key_(key),
      target_(replica.node_of(job_request.target).value_or(NodeId{})),
      is_test_(job_request.tests_devices),
      job_(context.configuration, with_signs(std::move(job_request), context.watch.signs_of(target_)),
           replica.member_names(), key, seed) {
  queue(job_.start(now));
}

void FenceJob::queue(std::vector<fencer::Call> calls) {
  // The job may have given up on a call that is still queued. Sending that call later could fence the target while no
  // job waits for the result.
  std::erase_if(calls_, [this](const QueuedCall& queued) { return !job_.awaits(queued.call); });
  for (auto& call : calls) calls_.push_back({std::move(call)});
}

void FenceJob::on_request(const OpRequest& request) {
  // The meta attributes contain the call number, so this matches exactly one attempt.
  std::erase_if(calls_, [&](const QueuedCall& queued) {
    const auto& ours = queued.call.operation;
    return queued.call.node == request.node && ours.transition_key == request.operation.transition_key &&
           ours.meta == request.operation.meta;
  });
}

void FenceJob::on_result(const OpResult& message, Instant now) {
  const auto& result = message.result;
  if (result.operation.transition_key != key_) return;
  const bool becomes_reboot = result.status == model::OpStatus::not_supported &&
                              executor::has_purpose(result.operation, model::call_purpose::begin_reboot);
  if (becomes_reboot) std::erase(begun_reboots_, result.operation.resource);
  if (executor::is_off_or_reboot(result.operation) && result.status != model::OpStatus::cancelled && !becomes_reboot) {
    const bool succeeded = result.status == model::OpStatus::done && result.rc == model::ocf_ok;
    (succeeded ? has_fenced_ : has_failed_call_) = true;
  }
  queue(job_.on_result(message.node, result, now));
}

void FenceJob::on_departure(const std::string& node, Instant now) {
  std::erase_if(calls_, [&](const QueuedCall& queued) { return queued.call.node == node; });
  queue(job_.on_node_lost(node, now));
}

void FenceJob::send_verdicts(const Replica& replica, const std::string& boot, std::vector<Message>& messages) {
  DeviceVerdicts message;
  for (auto& [use, is_trusted] : job_.take_findings()) {
    // The job may have begun before the CIB showed the distrust.
    if (is_trusted && !is_test_ && std::ranges::count(replica.device_trust().distrusted(), use) > 0) continue;
    // Without a boot ID, this success would only erase the one by which an earlier success can be refuted.
    if (is_trusted && !is_test_ && boot.empty()) continue;
    auto& verdict =
        message.verdicts.emplace_back(replica.device_trust().next(std::move(use), is_trusted, replica.ring().ring.seq));
    if (is_trusted) verdict.ended_boot = boot;
  }
  if (!message.verdicts.empty()) messages.emplace_back(std::move(message));
}

void FenceJob::send_again() {
  for (auto& queued : calls_) queued.sent = false;
}

void FenceJob::send(std::vector<Message>& messages, WallTime wall) {
  // An outdated job has no overlap, so this call replaces all that were running.
  if (is_about_to_fence() && !job_.has_partial_success()) is_outdated_ = false;
  for (auto& [call, sent] : calls_) {
    if (std::exchange(sent, true)) continue;
    messages.emplace_back(OpRequest{call.node, wall, call.operation});
    if (executor::has_purpose(call.operation, model::call_purpose::begin_reboot) &&
        std::ranges::count(begun_reboots_, call.operation.resource) == 0)
      begun_reboots_.push_back(call.operation.resource);
  }
}

bool FenceJob::is_about_to_fence() const {
  return std::any_of(calls_.begin(), calls_.end(), [](const QueuedCall& queued) {
    return !queued.sent && executor::is_off_or_reboot(queued.call.operation);
  });
}

std::optional<Instant> FenceJob::next_deadline() const { return job_.outcome() ? std::nullopt : job_.next_deadline(); }

}  // namespace relevo::controller
