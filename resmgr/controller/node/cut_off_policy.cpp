// The rules that decide whether this node is cut off from the cluster.
#include "resmgr/controller/node/cut_off_policy.hpp"

#include <algorithm>

#include "common/message/codes/controller.hpp"

namespace relevo::controller {

void CutOffPolicy::on_quorum(bool is_quorate, Instant now) {
  if (is_quorate)
    without_quorum_since_.reset();
  else if (!without_quorum_since_)
    without_quorum_since_ = now;
}

void CutOffPolicy::observe(const NodeView& node, Instant now) {
  const auto& replica = node.replica;
  // A node that runs resources without quorum must keep them through the sync that follows when quorum comes.
  if (node.sync.is_synced() && (replica.may_act() || (replica.runs_exempt_resources() && !waits_for_others(node, now))))
    has_acted_ = true;
}

bool CutOffPolicy::is_cut_off(const NodeView& node, Instant now) const {
  const auto& replica = node.replica;
  // The other nodes recover the resources of an excluded member, so neither of the two waits below applies to it.
  if (node.sync.is_excluded()) return true;
  if (node.grace.is_running(now)) return false;
  if (!has_acted_ && now < startup_wait_end()) return false;
  if (!node.membership.is_connected()) return true;
  // With exempt resources, the DC of this partition stops the others. It would skip those that are unmanaged.
  if (!replica.stops_without_quorum() && !node.has_unconfirmed_unmanaged) return false;
  // A new process needs both a sync and quorum. Later, resources keep running during a sync, and also while the arbiter
  // has yet to choose between two halves.
  if (!has_acted_) return !node.sync.is_synced() || !replica.quorum().quorate;
  return !replica.quorum().quorate && !replica.quorum().in_doubt;
}

UserMessage CutOffPolicy::reason(const NodeView& node) {
  if (node.sync.is_excluded()) return node.sync.exclusion_reason();
  if (!node.membership.is_connected()) return msg::controller::stop_no_membership_daemon();
  if (!node.replica.quorum().quorate) return msg::controller::stop_no_quorum();
  return msg::controller::stop_not_synchronized();
}

bool CutOffPolicy::may_renew_leases(const NodeView& node, Instant now) const {
  const auto& quorum = node.replica.quorum();
  const auto& round = node.sync.round();
  // A restarted process may renew as soon as it takes part in a sync: no member acts until that sync has ended, and a
  // silent member can prolong it beyond the end of a lease.
  const bool is_rejoining = !has_acted_ && round.is_active() && !round.is_mute(node.membership.me()) && quorum.quorate;
  const bool may_run =
      node.membership.is_connected() && (node.sync.was_synced() || is_rejoining) && !is_cut_off(node, now);
  return may_run && (quorum.quorate || quorum.in_doubt || !node.replica.stops_without_quorum());
}

std::optional<CutOffRule> CutOffPolicy::take_changed_rule(const NodeView& node) {
  // This process removes the addresses after half of the guard time. It goes first, because it also keeps their routes.
  constexpr auto head_start = std::chrono::milliseconds(15);
  const auto& replica = node.replica;
  CutOffRule rule;
  // The absent one of two nodes is down, or acts whatever this node does. If it joins, the process grace applies.
  const bool is_last_of_two = replica.quorum().two_node && replica.quorum().members.size() == 1;
  if (!replica.is_fencing_enabled() && !is_last_of_two) {
    rule = replica.quorum_needs();
    rule.delay = node.grace.length() + replica.guard_time() / 2 + head_start;
  }
  if (rule == rule_) return std::nullopt;
  return rule_ = std::move(rule);
}

std::optional<Instant> CutOffPolicy::waits_for_others(const NodeView& node, Instant now) const {
  const auto& replica = node.replica;
  if (replica.quorum().quorate) return std::nullopt;
  const bool runs_exempt = replica.runs_exempt_resources();
  // The plan would stop the resources that need quorum, and those are kept for the grace period.
  if (runs_exempt && node.grace.is_running(now)) return node.grace.end();
  // With `freeze`, the DC plans without quorum too, and would start a resource that has requires=nothing.
  if (has_acted_ || replica.stops_without_quorum()) return std::nullopt;
  // A new process may be alone only because the links are not up yet, and its resources may be running elsewhere.
  // Nodes that boot together should not each start the same address. No node is fenced, so a short wait is enough.
  const auto deadtime = replica.option("dc-deadtime");
  const auto ends =
      started_at_ + (replica.ignores_quorum() ? deadtime : std::min<Duration>(deadtime, std::chrono::seconds(4)));
  return now < ends ? std::optional(ends) : std::nullopt;
}

std::optional<Instant> CutOffPolicy::next_deadline(Instant last_step) const {
  return !has_acted_ && startup_wait_end() > last_step ? std::optional(startup_wait_end()) : std::nullopt;
}

Instant CutOffPolicy::startup_wait_end() const {
  const auto ends = started_at_ + unsynced_limit_;
  // Without quorum the wait is shorter, because the other nodes start this node's resources after their guard time.
  return without_quorum_since_ ? std::min(ends, *without_quorum_since_ + no_quorum_limit_) : ends;
}

}  // namespace relevo::controller
