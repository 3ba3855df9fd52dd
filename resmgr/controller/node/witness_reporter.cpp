// Decides when the CIBs count as in sync, and when a node needs the vote although its peer is in the Totem ring.
#include "resmgr/controller/node/witness_reporter.hpp"

#include <algorithm>

#include "resmgr/cib/notices.hpp"
#include "resmgr/executor/fence_agent.hpp"

namespace relevo::controller {
namespace {

std::uint32_t count_active_resources(const LocalHistory& local) {
  std::uint32_t count = 0;
  (void)local.may_have_active([&count](const executor::Operation& operation) {
    if (!executor::is_fence_device(operation)) ++count;
    return false;
  });
  return count;
}

bool have_working_disks(const Replica& replica) {
  return std::ranges::none_of(replica.seniority(),
                              [&](const auto& member) { return replica.disk_trouble(member.node).has_value(); });
}

}  // namespace

void WitnessReporter::report(Conditions conditions, const Disks& disks, const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  // The quorum is unknown while the membership daemon restarts, and its next process needs the report again.
  if (!node.membership.is_connected() || replica.quorum().members.empty()) return sent_.reset();
  if (replica.quorum().witness)
    update_for_witness(conditions, disks, node, turn);
  else
    report_ = {};
  report_.cannot_serve = !conditions.can_serve;
  // Safe mode reads no resources.
  if (!node.in_safe_mode) report_.peers_need_quorum = !replica.starts_without_quorum();
  if (sent_ != report_) turn.out.witness_report = sent_ = report_;
}

void WitnessReporter::update_for_witness(Conditions conditions, const Disks& disks, const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  // `relevo cluster stop --all` marks both nodes before it stops either process.
  report_.is_leaving = conditions.is_leaving || replica.is_shutting_down(node.id());
  report_.has_fencing = replica.is_fencing_enabled();
  report_.is_in_sync = node.sync.is_synced() && replica.seniority().size() == 2 && have_working_disks(replica);
  report_.needs_vote = needs_vote(conditions, node, turn.now);
  const auto version = on_disk(replica.ranked_version());
  if (!shared_ || replica.quorum().members.size() > 1) shared_ = version;
  report_.has_changed_alone = version != *shared_;
  // Each new count is a message in the ring, which must not slow down the start of many resources.
  if (turn.now >= next_count_ || turn.out.exit || !sent_ || sent_->is_leaving != report_.is_leaving ||
      sent_->cannot_serve == conditions.can_serve) {
    report_.active_resources = count_active_resources(node.local);
    next_count_ = turn.now + std::chrono::milliseconds(std::min(report_.active_resources / 8 * 8, 500U));
    // The count decides who claims first. A node that would run nothing ranks below an idle one.
    if (!report_.is_leaving) report_.active_resources = conditions.can_serve ? report_.active_resources + 1 : 0;
  }
  confirm_sync(disks, node);
}

/// Later changes need both disks or a new claim, so it is enough to store the version at the time of the request.
void WitnessReporter::confirm_sync(const Disks& disks, const NodeView& node) {
  const auto& replica = node.replica;
  const auto request = report_.is_in_sync ? replica.quorum().witness->sync_request : 0;
  if (std::exchange(sync_request_, request) != request) required_ = on_disk(replica.cib().version());
  if (request != 0 && disks.lowest(replica.seniority()) >= required_) report_.confirmed_sync = request;
}

/// A claim keeps the peer from taking over until the next sync, so it is made only if something waits for it.
bool WitnessReporter::needs_vote(Conditions conditions, const NodeView& node, Instant now) {
  constexpr auto restart_time = std::chrono::seconds(1);  // of the peer's resource manager
  const auto& replica = node.replica;
  const bool can_store =
      node.sync.is_synced() && replica.quorum().members.size() == 2 && !replica.disk_trouble(node.id());
  const bool is_alone = can_store && replica.seniority().size() == 1;
  alone_since_ = is_alone ? std::optional(alone_since_.value_or(now)) : std::nullopt;
  if (!is_alone) return can_store && !have_working_disks(replica);
  return now >= *alone_since_ + restart_time && (conditions.has_changes || (!replica.may_act() && !report_.is_leaving));
}

void WitnessReporter::publish(const NodeView& node, OwnAttributes& own_attributes) {
  if (!node.sync.is_synced()) return;
  const auto& witness = node.replica.quorum().witness;
  const std::string notice(cib::witness_notice);
  const auto value = witness && !witness->trouble.empty() ? std::optional(witness->trouble.text()) : std::nullopt;
  if (own_attributes.value(notice) != value) own_attributes.write(notice, value);
}

bool WitnessReporter::awaits_open_record(const NodeView& node) const {
  const auto& quorum = node.replica.quorum();
  return quorum.witness && report_.is_in_sync && !quorum.device_vote && quorum.witness->trouble.empty();
}

}  // namespace relevo::controller
