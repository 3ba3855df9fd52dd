// Decides when the DC may request a fence. A failed fence is retried after a pause that grows. After
// stonith-max-attempts failures in a row, it is retried only when another event causes a plan.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "resmgr/controller/dc/leader.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::controller {
namespace {

/// Gives a transient fault time to clear, such as a device that is restarting or a network that is recovering.
constexpr Duration first_pause = std::chrono::seconds(2);
/// Bounds the outage after a device has returned, and spares a device that keeps refusing the login.
constexpr Duration longest_pause = std::chrono::seconds(30);

Duration pause_after(std::int64_t failures) {
  constexpr std::int64_t most_doublings = 4;
  return std::min(longest_pause, first_pause * (1 << std::min(failures - 1, most_doublings)));
}

/// Returns how many consecutive failures stop the automatic retries.
std::int64_t max_fence_attempts(const cib::Document& cib) { return cib::number_option(cib, "stonith-max-attempts"); }

}  // namespace

Leader::Delays Leader::delayed_fences(const Replica& replica, bool is_dc, Instant now) const {
  Delays delays;
  const auto advice = [](const std::string& name) { return msg::controller::confirm_fence_advice(name); };
  // A node without a node_state has not been seen since the cluster started, and may still be booting. It gets
  // dc-deadtime before startup fencing. A delay is always safe: actions that depend on the fence stay blocked.
  const auto startup_deadline = arrived_ + replica.option("dc-deadtime");
  for (const auto& [node, name] : replica.names())
    if (now < startup_deadline && !has_standing(replica.cib(), replica.uuid_of(node)))
      delays[name] = {startup_deadline, {msg::controller::node_still_starting(), advice(name)}};
  if (!is_dc) return delays;
  for (const auto& [name, failing] : failing_) {
    if (failing.goes_on && now >= failing.again) continue;
    const auto why = failing.goes_on ? msg::controller::fence_retry_soon(failing.reason)
                                     : msg::controller::fence_retry_on_change(failing.reason);
    delays[name] = {failing.goes_on ? std::optional(failing.again) : std::nullopt, {why, advice(name)}};
  }
  return delays;
}

std::map<std::string, model::FencingBlocker> Leader::fencing_blockers(const Replica& replica, const Delays& delays) {
  std::map<std::string, model::FencingBlocker> all;
  for (const auto& [node, name] : replica.names()) {
    if (!replica.may_fence())
      all[name] = {msg::controller::partition_without_quorum()};
    else if (const auto delay = delays.find(name); delay != delays.end())
      all[name] = delay->second.obstacle;
  }
  return all;
}

// A storage fence can need this node's own access, and leaves a node that was not unfenced before waiting for an
// administrator. A broken storage path must not prevent a fence that stops the absent node, however.
bool Leader::unfences_first(const Replica& replica, Instant now, WallTime wall, const std::string& node,
                            const std::string& absent) {
  // An `on` beside a running fence could take effect after the other partition's fence of this node.
  if (replica.fences().is_pending(absent)) return false;
  const auto members = replica.member_names();
  const auto levels = fencer::fencing_levels_for(replica.cib(), {absent, false, members}, wall).levels;
  const auto cuts_storage = [](const auto& level) { return std::ranges::any_of(level, &fencer::Device::unfences); };
  if (std::ranges::none_of(levels, cuts_storage)) return false;
  // The fence goes first only in the pause after a failed `on`, so the two take turns.
  if (!delayed_fences(replica, true, now).contains(node)) return true;
  // One broken storage path must not block the whole partition, because a member with access can run the fence.
  if (!std::ranges::all_of(members, [this](const std::string& member) { return failing_.contains(member); }))
    return false;
  if (std::ranges::none_of(levels, fencer::stops_target)) return true;
  overtaking_fences_.insert(absent);
  return false;
}

void Leader::replan_after_fence_delays(const scheduler::Plan& plan, const Delays& delays, Instant now) {
  // No other event may occur when a delay ends, so a new plan is scheduled for that time.
  for (const auto& action : plan.actions) {
    if (!scheduler::uses_fence_device(action.task) || action.runnable) continue;
    const auto delay = delays.find(scheduler::node_name(plan, action.node));
    if (delay != delays.end() && delay->second.until) on_change(now, *delay->second.until - now);
  }
}

void Leader::on_fenced(const Replica& replica, const FenceEntry& entry, FenceEffect effect, Instant now) {
  const auto& target = entry.record.target;
  const bool has_skipped_storage = targets_to_stop_.erase(target) != 0;
  // A fence that had to skip the storage levels can use them now, so its attempts begin again.
  if (effect == FenceEffect::let_in)
    std::erase_if(failing_, [](const auto& failing) { return failing.second.has_skipped_storage; });
  // An outdated fence does not count as successful. Its target has rejoined and may be running resources, so the
  // actions that waited for the fence must not run. The DC plans again instead.
  const bool success = effect == FenceEffect::down || effect == FenceEffect::let_in;
  const auto verdict = engine_.on_fenced(target, effect == FenceEffect::let_in, success);
  // A fenced node runs nothing, so its guard time and grace period no longer apply.
  if (const auto node = replica.node_of(target); node && effect == FenceEffect::down) {
    absent_.erase(*node);
    unobserved_.forget(*node);
  }
  if (success || effect == FenceEffect::outdated) failing_.erase(target);
  if (effect != FenceEffect::failed) {
    if (verdict != transition::Verdict::expected) dirty_ = true;
    // The current plan may have taken this fence over from an earlier one. The starts that it holds need another plan.
    fired_ = true;
    return;
  }
  // The fence belonged to an administrator or to an older plan, so it does not count as an attempt. A new plan is
  // needed, because starts on its target may have been held back for it.
  if (verdict == transition::Verdict::foreign) return on_change();
  auto& failing = failing_[target];
  ++failing.times;
  failing.has_skipped_storage = has_skipped_storage;
  failing.at = now;
  failing.again = now + pause_after(failing.times);
  failing.reason = entry.record.reason_message();
  failing.goes_on = failing.times < max_fence_attempts(replica.cib());
  if (failing.goes_on) on_change(now, failing.again - now);
}

void Leader::shorten_fence_pauses(Instant now) {
  for (auto& [target, failing] : failing_)
    failing.again = std::min(failing.again, std::max(now, failing.at + first_pause));
}

void Leader::on_fence_dropped(const std::string& target) {
  // The transition must not continue as if the node were down. No device has failed, so no attempt is counted.
  engine_.on_fenced(target, false, false);
  targets_to_stop_.erase(target);
  dirty_ = true;
}

}  // namespace relevo::controller
