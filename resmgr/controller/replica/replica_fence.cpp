// Applies fence requests, calls and outcomes to the replicated state, and implements the two-node rules.
// These functions run at the same position in the total order on every member, so all members reach the same decision.
// docs/internals/fencing.md gives an overview.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/controller/replica/fence_rules.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::controller {
namespace {

// Each replica writes these texts into the replicated fence records by itself. They are part of the protocol: never
// change them, and never take them from the message catalogue.
constexpr const char* confirmed_reason = "a person has confirmed that it is off";
constexpr const char* already_off_reason = "the fence device reported that it was already off";
constexpr const char* quorum_lost_reason = "the partition lost quorum before a device was called";

/// Returns whether the same action succeeded within the request's tolerance, so that it need not be repeated.
bool is_within_tolerance(const FenceEntry& entry, const FenceRequest& request) {
  const auto age = std::chrono::seconds(request.at.seconds - entry.record.at.seconds);
  return entry.record.state == model::FenceState::success && entry.record.action == request.order.action &&
         request.order.tolerance.count() > 0 && age <= request.order.tolerance;
}

/// Returns whether the entry takes the node down, and was requested late enough to answer the order.
bool can_answer(const FenceEntry& entry, const model::FenceOrder& order) {
  return entry.record.target == order.node && entry.record.action != "on" &&
         entry.number / model::fence_numbers_per_ring >= order.since_ring;
}

}  // namespace

// With two_node, both halves of a split keep quorum, and each tries to fence the other. The loser's changes would be
// discarded. Neither half may therefore acknowledge a change while this function returns a node.
std::optional<NodeId> Replica::unfenced_peer() const {
  if (!quorum_.two_node || quorum_.members.size() != 1 || !is_fencing_enabled())
    return std::nullopt;
  // With wait_for_all, track_unseen_peer() covers a node that this process has never seen.
  const bool unseen_may_act = !quorum_.wait_for_all && cib::bool_option(cib_, "startup-fencing");
  for (const auto& [node, name] : names_) {
    if (node == quorum_.members.front() || is_member(node)) continue;
    const auto uuid = uuid_of(node);
    const bool may_be_active = has_standing(cib_, uuid) ? standing(cib_, uuid) != Standing::left : unseen_may_act;
    // Without a device the wait would never end, and no device could be added.
    if (may_be_active && has_fence_device()) return node;
  }
  return std::nullopt;
}

bool Replica::has_fence_device() const {
  const auto is_device = [](const pugi::xml_node& node) {
    return model::is_fence_class(xml::attribute_or(node, "class"));
  };
  return !cib_.section("resources").find_node(is_device).empty() || cib::assumes_self_reset(cib_);
}

bool Replica::is_alone_with_arbiter() const {
  if (!quorum_.device_configured || quorum_.members.size() != 1 || votes_of_nodes() != 2) return false;
  return is_fencing_enabled() && may_have_fence_device(quorum_.members.front());
}

// Tracks whether a lone node with the arbiter's vote has the newest configuration.
//
// The arbiter gives its vote to one node at a time. If this node has held the vote without a break since it was last
// in sync with its peer, the peer cannot have acknowledged a change. After any break, the peer may have done so.
void Replica::track_currency() {
  if (!quorum_.quorate) {
    // While the vote is in doubt, the arbiter gives it to no other node.
    if (!quorum_.in_doubt && currency_ == Currency::shared) currency_ = Currency::unknown;
    return;
  }
  if (!in_sync_ || !established_ || quorum_.ring != ring_.ring) return;
  if (quorum_.members.size() > 1 && seniority_.size() > 1) currency_ = Currency::shared;
  if (quorum_.members.size() > 1 || !is_alone_with_arbiter()) return;
  // If the lineage equals the number of this single-node ring, this node raised it before its process restarted.
  if (currency_ == Currency::shared || lineage_ == ring_.ring.seq) currency_ = Currency::newest;
  // The peer may still store attributes on its own, and its version must not outrank this one.
  if (currency_ == Currency::newest) lineage_ = std::max(lineage_, ring_.ring.seq);
}

cib::Version Replica::ranked_version() const {
  const auto version = cib_.version();
  if (unranked_epochs_ == 0) return version;
  // The attribute changes still win against a peer that has changed nothing.
  return {version.admin_epoch, version.epoch - std::min(version.epoch, unranked_epochs_), unranked_changes_mark};
}

std::optional<NodeId> Replica::peer_that_may_be_ahead() const {
  if (still_fencing_peer_) return still_fencing_peer_;
  if (unseen_peer_) return unseen_peer_;
  if (currency_ != Currency::unknown || !is_alone_with_arbiter()) return std::nullopt;
  for (const auto& [node, name] : names_)
    if (node != quorum_.members.front()) return node;
  return std::nullopt;
}

bool Replica::is_unclean_and_silent(NodeId node) const {
  return !is_in_ring(node) && is_fencing_enabled() && standing(cib_, uuid_of(node)) == Standing::lost;
}

bool Replica::is_being_fenced(const std::string& node) const {
  const auto* entry = fences_.newest(node);
  return entry != nullptr && entry->is_pending_fence();
}

bool Replica::may_fence() const {
  // Only a partition that may act fences, so a minority cannot power off the majority. The exception is
  // no-quorum-policy=ignore, with which the administrator accepts that every partition acts.
  return may_act() || (ignores_quorum() && !quorum_.quorate);
}

std::optional<groups::Member> Replica::fencer_of(const std::string& target) const {
  // The target would lose power before it could report the outcome. It is responsible only if it is the only member.
  for (const auto& member : seniority_)
    if (name_of(member.node) != target) return member;
  return leader();
}

void Replica::run(const FenceRequest& request, CommandOutcome& outcome) {
  const auto number = begin_fence(request);
  if (number)
    outcome.fence = *number;
  else
    outcome.answer = number.error();
}

Result<std::uint64_t> Replica::begin_fence(const FenceRequest& request, bool planned) {
  const auto& order = request.order;
  const auto node = node_of(order.node);
  if (!node) return fail(ErrorKind::not_found, msg::controller::unknown_node(order.node));
  if (!may_fence()) return fail(ErrorKind::no_quorum, msg::controller::fence_needs_quorum(quorum_reason()));
  auto* pending = fences_.pending(order.node);
  if (order.confirm) return confirm_fence(request, *node, pending);
  // DLM and the DC react to the same failure, so the DC's fence may have finished just before this request. After
  // storage fencing, a node can be readmitted without leaving the ring. That fence then says nothing about a later
  // failure.
  const bool is_shared = order.since_ring != 0;
  // Like the DC, DLM no longer needs the fence if the node returns after a reboot. Otherwise it asks again.
  planned = planned || (is_shared && is_fencing_enabled());
  if (is_shared && standing(cib_, uuid_of(*node)) == Standing::left)
    if (const auto* last = fences_.newest(order.node);
        last != nullptr && last->record.state == model::FenceState::success && can_answer(*last, order))
      return last->number;
  // A node has at most one pending fence. A request for the same action joins it, so the node is not rebooted twice.
  // A different action is refused, because concurrent `on` and `off` calls would leave the node in an unknown state.
  if (pending != nullptr && (is_shared ? can_answer(*pending, order) : pending->record.action == order.action)) {
    // An administrator who asks for the same fence wants it even if the node returns.
    if (!planned) pending->planned = false;
    return pending->number;
  }
  if (pending != nullptr)
    return fail(ErrorKind::try_again,
                msg::controller::fence_in_progress(pending->record.action, order.node, pending->record.client,
                                                   pending->record.origin));
  if (const auto* last = fences_.newest(order.node); last != nullptr && is_within_tolerance(*last, request))
    return last->number;
  FenceEntry entry;
  entry.record = {order.node, order.action,  model::FenceState::pending, order.client, request.origin, "",
                  request.at, request.reason};
  entry.timeout = order.timeout;
  entry.delay = order.delay;
  entry.planned = planned;
  touch();
  return fences_.add(std::move(entry), ring_.ring.seq).number;
}

Result<std::uint64_t> Replica::confirm_fence(const FenceRequest& request, NodeId node, FenceEntry* pending) {
  const auto& target = request.order.node;
  // A confirmation releases the node's resources without any check by a device. A node in the Totem ring is certainly
  // running, so the confirmation must be a mistake.
  if (is_in_ring(node)) return fail(msg::controller::fence_target_online(target));
  const model::Fence record{target,
                            "off",
                            model::FenceState::success,
                            request.order.client,
                            request.origin,
                            "",
                            request.at,
                            confirmed_reason,
                            msg::controller::fence_confirmed_manually()};
  // A pending entry is completed, which also answers the clients that wait for it.
  auto& entry = pending != nullptr ? *pending : fences_.add({}, ring_.ring.seq);
  // The administrator accepts the risk that the peer has newer changes, so a lone node may accept changes again.
  if (still_fencing_peer_ == node) still_fencing_peer_.reset();
  if (unseen_peer_ == node) unseen_peer_.reset();
  if (peer_that_may_be_ahead()) currency_ = Currency::confirmed;
  entry.record = record;
  // No incarnation is barred from rejoining.
  entry.fenced_incarnation = {};
  mark_fenced(node);
  touch();
  return entry.number;
}

bool Replica::begin_fence_call(const executor::Operation& call) {
  // The right to fence is checked again when the call is ordered. The partition may have lost it since the request.
  if (!may_fence()) return false;
  const auto number = fence_number(call.transition_key);
  // A key without an entry belongs to a power check or a power-on. Neither may take a node down.
  if (!number) return !executor::is_off_or_reboot(call);
  auto* entry = fences_.find(*number);
  // The target of a fence that was canceled or has ended may be running resources again.
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return false;
  if (has_other_target(call, *entry)) return false;
  if (!executor::is_off_or_reboot(call) || std::exchange(entry->dispatched, true))
    return true;
  // This is the dispatch: the first `off` or `reboot`. From now on `returned` means that the target joined after the
  // call. The victim lets complete_fence() determine whether the target has rebooted since.
  entry->returned = false;
  flag_fences_during_migration();
  if (const auto node = node_of(entry->record.target); node && incarnations_.contains(*node))
    entry->fenced_incarnation = incarnations_.at(*node);
  return true;
}

std::optional<std::uint64_t> Replica::apply(const PoweredOff& proof) {
  // The answer is proof only in the ring in which the devices were asked. A node that has booted since cannot start
  // resources in this partition without joining, and joining changes the ring.
  if (!may_fence() || proof.ring != ring_.ring || !is_unclean_and_silent(proof.node))
    return std::nullopt;
  // Rule P5. The node would be powered on while the migration still runs. A fence request aborts the migration first.
  if (has_running_arrival(proof.node)) return std::nullopt;
  const auto target = name_of(proof.node);
  auto* pending = fences_.pending(target);
  // The proof may replace only a planned fence that has not been dispatched. A device that is rebooting the node
  // reports it off for a moment, and that fence has its own outcome. An administrator's action is carried out as given.
  if (pending != nullptr && (pending->dispatched || !pending->planned || !pending->is_pending_fence()))
    return std::nullopt;
  auto& entry = pending != nullptr ? *pending : fences_.add({}, ring_.ring.seq);
  entry.record = {target,
                  cib::text_option(cib_, "stonith-action") == "reboot" ? "reboot" : "off",
                  model::FenceState::success,
                  "relevo-resmgrd",
                  proof.origin,
                  proof.delegate,
                  proof.at,
                  already_off_reason,
                  msg::controller::fence_already_off()};
  mark_fenced(proof.node);
  touch();
  return entry.number;
}

bool Replica::has_rebooted(const FenceEntry& entry, NodeId node) const {
  // If a boot ID is unknown, do not assume that the node has rebooted.
  const auto known = incarnations_.find(node);
  return known != incarnations_.end() && !known->second.boot.empty() && !entry.fenced_incarnation.boot.empty() &&
         known->second.boot != entry.fenced_incarnation.boot;
}

void Replica::review_fences() {
  using Cause = CancelledFence::Cause;
  const bool has_lost_quorum = !quorum_.quorate && !ignores_quorum();
  bool changed = false;
  // Before the dispatch no device has been asked to act, and begin_fence_call() rejects the calls of an entry that is
  // no longer pending. Ending the entry here therefore guarantees that the fence never takes effect.
  for (const auto& [node, name] : names_) {
    auto* entry = fences_.pending(name);
    if (entry == nullptr || entry->dispatched || !entry->is_pending_fence()) continue;
    if (!entry->planned) {
      // An administrator's fence continues when its target returns. The waiting client needs an outcome.
      entry->returned = false;
      if (!has_lost_quorum) continue;
      entry->record.state = model::FenceState::failed;
      entry->record.reason = quorum_lost_reason;
      entry->record.typed_reason = msg::controller::fence_quorum_lost();
    } else {
      // A planned fence is canceled when its reason is gone. If it is needed again, a later plan requests it again.
      if (!has_lost_quorum && !entry->returned && is_fencing_enabled()) continue;
      const auto cause = entry->returned   ? Cause::target_returned
                         : has_lost_quorum ? Cause::quorum_lost
                                           : Cause::fencing_disabled;
      cancelled_fences_.push_back({name, cause});
      fences_.cancel(entry->number);
    }
    changed = true;
  }
  // A node that rejoins after the dispatch may lose power at any moment, so it gets no resources. If it has rebooted,
  // it runs nothing, and it is shown as offline so that its resources are recovered at once. Otherwise it is shown as
  // unclean, and its resources keep waiting for the fence.
  for (const auto& member : seniority_) {
    const auto name = name_of(member.node);
    const auto* entry = fences_.pending(name);
    auto node_status = Standing::member;
    if (entry != nullptr && entry->dispatched && entry->returned && is_fencing_enabled())
      node_status = has_rebooted(*entry, member.node) ? Standing::left : Standing::unclean;
    changed = set_standing(cib_, uuid_of(member.node), name, node_status) || changed;
  }
  if (changed) touch();
}

FenceEffect Replica::apply(const Fenced& fenced) {
  auto* entry = fences_.find(fenced.number);
  // An outcome can be sent again after a sync, or arrive after a confirmation. Only the first one counts.
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return FenceEffect::none;
  touch();
  if (fenced.cancelled) {
    cancelled_fences_.push_back({entry->record.target, CancelledFence::Cause::target_returned});
    fences_.cancel(fenced.number);
    review_fences();
    return FenceEffect::cancelled;
  }
  auto& record = entry->record;
  record.state = fenced.success ? model::FenceState::success : model::FenceState::failed;
  record.delegate = fenced.delegate;
  record.at = fenced.at;
  if (!fenced.success) {
    record.reason = fenced.reason.text();
    record.typed_reason = fenced.reason;
  }
  const auto node = node_of(record.target);
  if (node && entry->returned && may_have_cut_storage(*entry))
    attributes::remove_transient(cib_, uuid_of(*node), model::unfenced_attribute);
  if (fenced.success && node && record.action != "on")
    still_fencing_peer_ = can_still_fence(*node, fenced) ? node : std::nullopt;
  const auto effect = fenced.success && node ? complete_fence(*entry, *node, fenced.self_fenced) : FenceEffect::failed;
  review_fences();
  return effect;
}

FenceEffect Replica::complete_fence(FenceEntry& entry, NodeId node, bool self_fenced) {
  const bool was_member = is_member(node);
  if (entry.record.action == "on") {
    if (was_member)
      attributes::set_transient(cib_, uuid_of(node), model::unfenced_attribute,
                                fmt::format("{}", entry.record.at.seconds));
    return FenceEffect::let_in;
  }
  // Without a dispatch, no boot ID is recorded. It is then unknown whether the target joined before or after the device
  // acted, so the success must not release its resources.
  if (entry.returned && !entry.dispatched) return FenceEffect::outdated;
  if (self_fenced && (entry.returned || !was_member)) {
    // The target may have stopped its resources and kept running, so its process may rejoin. If it has already done so,
    // it has reported its resources itself.
    entry.fenced_incarnation = {};
    if (was_member) return FenceEffect::outdated;
  }
  if (entry.returned && was_member) {
    // The target joined between the call and its result. There are three cases:
    // - It has the boot ID that the call was aimed at. It has not rebooted, so the device acted after it joined, and
    //   it is down.
    // - It has another or an unknown boot ID, and it acknowledged this outcome. It was running after the device had
    //   acted, so it stays a member.
    // - It has another or an unknown boot ID, and did not acknowledge the outcome. The device may have acted after it
    //   booted and joined, so it is down.
    // The outcome is a safe message. Delivery in a regular configuration (`together_` is empty) proves that every node
    // acknowledged it. In a transitional configuration, it proves that only for the nodes in `together_`.
    const bool is_same_boot = !entry.fenced_incarnation.boot.empty() && !has_rebooted(entry, node);
    const bool is_alive = together_.empty() || std::find(together_.begin(), together_.end(), node) != together_.end();
    if (!is_same_boot && is_alive) {
      entry.fenced_incarnation = {};
      return FenceEffect::outdated;
    }
    entry.fenced_incarnation = incarnations_[node];
  }
  mark_fenced(node, evidence_of(entry, node, self_fenced));
  // The departure that follows must not mark the node as lost, or it would be fenced a second time.
  entry.departure_pending = was_member;
  if (was_member) {
    // The target is removed without waiting for its departure. It may be the DC, and after storage fencing it may need
    // minutes to stop its resources and leave.
    std::erase_if(seniority_, [node](const groups::Member& member) { return member.node == node; });
    refresh_rights();
  }
  return FenceEffect::down;
}

bool Replica::can_still_fence(NodeId peer, const Fenced& fenced) const {
  if (!quorum_.two_node || quorum_.members.size() != 1 || is_in_ring(peer))
    return false;
  const auto own_name = name_of(quorum_.members.front()), peer_name = name_of(peer);
  const auto used = split(fenced.devices, ',');
  const auto controls_power = [](const fencer::Device& device) { return !device.unfences; };
  // If a power device took part in the fence, the peer is off and cannot fence this node.
  for (const auto& devices : fencer::fencing_levels_for(cib_, {peer_name, false, {own_name}}, fenced.at).levels)
    for (const auto& device : devices)
      if (controls_power(device) && std::ranges::find(used, device.id) != used.end()) return false;
  // The peer keeps running, has quorum, and does not know that it was fenced. Only its storage devices will fail, so it
  // can still fence this node if one level consists of power devices alone.
  return std::ranges::any_of(
      fencer::fencing_levels_for(cib_, {own_name, false, {peer_name}}, fenced.at).levels,
      [&](const fencer::Level& devices) { return std::ranges::all_of(devices, controls_power); });
}

Answer Replica::run(const FenceCleanupRequest& cleanup) {
  if (!cleanup.node.empty() && !node_of(cleanup.node))
    return Error{msg::controller::unknown_node(cleanup.node), ErrorKind::not_found};
  if (fences_.remove_failed(cleanup.node, unfencings_that_delay_a_fence())) touch();
  return Done{};
}

}  // namespace relevo::controller
