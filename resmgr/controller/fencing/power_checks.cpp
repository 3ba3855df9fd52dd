// Runs and repeats the status queries, and turns a positive answer into a PoweredOff message.
#include "resmgr/controller/fencing/power_checks.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/base/failure_grace.hpp"

namespace relevo::controller {
namespace {

/// A management board can take a moment to notice that its host is off, so a negative answer is not final.
constexpr auto check_interval = std::chrono::seconds(1);
/// A device serves one call at a time. A query that hangs must not hold up the fence that follows it for long.
constexpr auto check_timeout = std::chrono::duration_cast<std::chrono::milliseconds>(default_failure_grace);
/// The interval after the grace period. A device that lost power together with its node may be away for hours.
constexpr auto late_check_interval = std::chrono::seconds(5);

}  // namespace

FenceJob PowerChecks::make_job(const Replica& replica, const JobContext& context, fencer::JobRequest job_request,
                               Instant now) {
  const auto key = fmt::format("power:{}:{:x}", ++jobs_made_, instance_);
  return {replica, context, std::move(job_request), key, instance_, now};
}

bool PowerChecks::is_due(NodeId node, std::optional<Instant> wait_ends, Instant now) const {
  const auto known = checks_.find(node);
  if (known == checks_.end()) return true;
  const auto& check = known->second;
  if (!check.job.outcome()) return false;
  // A proof that the members have refused is repeated too, because the obstacle may have been a live migration.
  if (!wait_ends || check.job.outcome()->success) return now >= check.began + late_check_interval;
  // A failed query is not repeated in the last second of the wait, where it could delay the fence.
  return now >= check.began + check_interval && now + check_interval <= *wait_ends;
}

bool PowerChecks::has_asked_in_vain(NodeId node, Instant now) const {
  const auto known = checks_.find(node);
  if (known == checks_.end() || !known->second.job.outcome()) return false;
  const auto& check = known->second;
  // A proof takes a moment to be ordered, and the members may refuse it.
  return !check.job.outcome()->success || (check.reported && now >= check.began + check_interval);
}

PoweredOff PowerChecks::proof_of(const Replica& replica, NodeId node, const Check& check, WallTime wall) const {
  const auto& outcome = *check.job.outcome();
  return {node, check.ring, replica.name_of(self_), outcome.node, outcome.devices, wall};
}

void PowerChecks::advance(const Replica& replica, NodeId node, Check& check, Instant now, WallTime wall,
                          std::vector<Message>& messages) const {
  check.job.on_time(now);
  check.job.send(messages, wall);
  const auto& outcome = check.job.outcome();
  if (outcome && outcome->success && !std::exchange(check.reported, true)) {
    messages.emplace_back(proof_of(replica, node, check, wall));
    check.began = now;  // no new query while the proof is being ordered
  }
  check.job.send_verdicts(replica, replica.boot_of(node), messages);
}

std::vector<Message> PowerChecks::perform(const Replica& replica, const JobContext& context, bool is_dc,
                                          const std::map<NodeId, Instant>& suspects, Instant now, WallTime wall) {
  std::vector<Message> messages;
  // The evidence against a device outlasts the check that has found it.
  for (auto& [node, check] : checks_) check.job.send_verdicts(replica, replica.boot_of(node), messages);
  // After a membership change the node may have booted and joined, so an earlier "off" is no longer proof.
  std::erase_if(checks_, [&](const auto& entry) {
    return entry.second.ring != replica.ring().ring || !replica.is_unclean_and_silent(entry.first);
  });
  if (!replica.may_fence()) return messages;
  // A slow check is due again when it ends, so it must report before it is replaced.
  for (auto& [node, check] : checks_) advance(replica, node, check, now, wall, messages);
  for (const auto& [node, name] : replica.names()) {
    // A pending fence has its own outcome, and needs the device.
    if (!is_dc || !replica.is_unclean_and_silent(node) || replica.fences().is_pending(name)) continue;
    const auto suspect = suspects.find(node);
    const bool is_early = suspect != suspects.end();
    if (!is_due(node, is_early ? std::optional(suspect->second) : std::nullopt, now)) continue;
    const auto timeout = is_early ? check_timeout : std::chrono::milliseconds::zero();
    fencer::JobRequest job_request{name, "off", {}, timeout, wall, fencer::Purpose::check_power};
    checks_.erase(node);
    Check check{make_job(replica, context, std::move(job_request), now), replica.ring().ring, now, is_early};
    advance(replica, node, checks_.emplace(node, std::move(check)).first->second, now, wall, messages);
  }
  return messages;
}

void PowerChecks::on_sign(const SignOfLife& sign, Instant now) {
  for (auto& [node, check] : checks_) check.job.on_sign(sign, now);
}

void PowerChecks::on_request(const OpRequest& request) {
  for (auto& [node, check] : checks_) check.job.on_request(request);
}

void PowerChecks::on_result(const OpResult& result, Instant now) {
  for (auto& [node, check] : checks_) check.job.on_result(result, now);
}

void PowerChecks::on_departure(const std::string& node, Instant now) {
  for (auto& [target, check] : checks_) check.job.on_departure(node, now);
}

std::optional<Instant> PowerChecks::next_deadline(Instant last_step) const {
  std::optional<Instant> next;
  const auto consider = [&](std::optional<Instant> due) {
    if (due && *due > last_step && (!next || *due < *next)) next = due;
  };
  for (const auto& [node, check] : checks_) {
    consider(check.job.next_deadline());
    consider(check.began + check_interval);
    consider(check.began + late_check_interval);
  }
  return next;
}

}  // namespace relevo::controller
