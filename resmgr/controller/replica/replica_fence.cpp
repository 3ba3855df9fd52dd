// Applies fence requests, calls and outcomes to the replicated state.
// These functions run at the same position in the total order on every member, so all members reach the same decision.
// docs/internals/fencing.md gives an overview.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/fence_rules.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/power_status.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/feature_level.hpp"
#include "resmgr/model/fence_parameters.hpp"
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

/// Returns the devices that have succeeded in the fence.
fencer::Level used_devices(const cib::Document& configuration, const fencer::FenceTarget& target,
                           const Fenced& fenced) {
  const auto ids = split(fenced.devices, ',');
  fencer::Level used;
  for (auto& level : fencer::fencing_levels_for(configuration, target, fenced.at).levels)
    for (auto& device : level)
      if (std::ranges::find(ids, device.id) != ids.end()) used.push_back(std::move(device));
  return used;
}

}  // namespace

bool Replica::is_unclean_and_silent(NodeId node) const { return !is_in_ring(node) && is_unclean(node); }

bool Replica::is_being_fenced(const std::string& node) const {
  const auto* entry = fences_.newest(node);
  return entry != nullptr && entry->is_pending_fence();
}

bool Replica::may_fence() const {
  // Only a partition that may act fences, so a minority cannot power off the majority. The exception is
  // no-quorum-policy=ignore, with which the administrator accepts that every partition acts.
  return may_act() || (ignores_quorum() && !quorum().quorate);
}

bool Replica::has_quorum_without(NodeId node) const {
  if (!is_in_ring(node) || quorum().two_node) return true;
  // A quorum device has yet to vote for the smaller partition, so it does not count.
  auto others = seniority();
  std::erase_if(others, [node](const groups::Member& member) { return member.node == node; });
  return partition_.votes_of(others) >= quorum().quorum;
}

std::optional<groups::Member> Replica::fencer_of(const std::string& target) const {
  // The target would lose power before it could report the outcome. It is responsible only if it is the only member.
  for (const auto& member : seniority())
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
  if (is_shared && standing(cib(), uuid_of(*node)) == Standing::left)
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
  cib_.touch();
  return fences_.add(std::move(entry), ring().ring.seq).number;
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
  auto& entry = pending != nullptr ? *pending : fences_.add({}, ring().ring.seq);
  two_nodes_.on_peer_confirmed(view(), node);
  entry.record = record;
  // No incarnation is barred from rejoining.
  entry.fenced_incarnation = {};
  mark_fenced(node);
  cib_.touch();
  return entry.number;
}

bool Replica::begin_fence_call(const executor::Operation& call) {
  const auto number = fence_number(call.transition_key);
  // Rule P14. The node that this partition has just switched off may be the vote that it lacks.
  if (!number && level() >= model::level_of_0_5 && call.task == "on" &&
      executor::has_purpose(call, model::call_purpose::complete_reboot))
    return true;
  // The right to fence is checked again when the call is ordered. The partition may have lost it since the request.
  if (!may_fence()) return false;
  // A key without an entry belongs to a power check or a power-on. Neither may take a node down.
  if (!number) return !executor::is_off_or_reboot(call);
  auto* entry = fences_.find(*number);
  // The target of a fence that was canceled or has ended may be running resources again.
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return false;
  if (has_other_target(call, *entry)) return false;
  if (!executor::is_off_or_reboot(call) || std::exchange(entry->dispatched, true)) return true;
  // This is the dispatch: the first `off` or `reboot`. From now on `returned` means that the target joined after the
  // call. The victim lets complete_fence() determine whether the target has rebooted since.
  entry->returned = false;
  flag_fences_during_migration();
  if (const auto node = node_of(entry->record.target); node && nodes_.incarnation_of(*node) != Incarnation{})
    entry->fenced_incarnation = nodes_.incarnation_of(*node);
  return true;
}

std::optional<std::uint64_t> Replica::apply(const PoweredOff& proof) {
  // The answer is proof only in the ring in which the devices were asked. A node that has booted since cannot start
  // resources in this partition without joining, and joining changes the ring.
  if (!may_fence() || proof.ring != ring().ring || !is_unclean_and_silent(proof.node)) return std::nullopt;
  // Rule P5. The node would be powered on while the migration still runs. A fence request aborts the migration first.
  if (nodes_.has_running_arrival(cib_, proof.node)) return std::nullopt;
  const auto target = name_of(proof.node);
  auto* pending = fences_.pending(target);
  // The proof may replace only a planned fence that has not been dispatched. A device that is rebooting the node
  // reports it off for a moment, and that fence has its own outcome. An administrator's action is carried out as given.
  if (pending != nullptr && (pending->dispatched || !pending->planned || !pending->is_pending_fence()))
    return std::nullopt;
  auto& entry = pending != nullptr ? *pending : fences_.add({}, ring().ring.seq);
  entry.record = {target,
                  cib::text_option(cib(), "stonith-action") == "reboot" ? "reboot" : "off",
                  model::FenceState::success,
                  "relevo-resmgrd",
                  proof.origin,
                  proof.delegate,
                  proof.at,
                  already_off_reason,
                  msg::controller::fence_already_off()};
  mark_fenced(proof.node);
  cib_.touch();
  return entry.number;
}

bool Replica::apply(const DeviceVerdict& verdict) {
  const bool changed = device_trust_.merge(verdict);
  if (partition_.is_in_sync) refresh_attributes();
  return changed;
}

bool Replica::has_rebooted(const FenceEntry& entry, NodeId node) const {
  // If a boot ID is unknown, do not assume that the node has rebooted.
  const auto boot = nodes_.incarnation_of(node).boot;
  return !boot.empty() && !entry.fenced_incarnation.boot.empty() && boot != entry.fenced_incarnation.boot;
}

void Replica::review_fences() {
  using Cause = CancelledFence::Cause;
  const bool has_lost_quorum = !quorum().quorate && !ignores_quorum();
  bool changed = false;
  // Before the dispatch no device has been asked to act, and begin_fence_call() rejects the calls of an entry that is
  // no longer pending. Ending the entry here therefore guarantees that the fence never takes effect.
  for (const auto& [node, name] : names()) {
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
  for (const auto& member : seniority()) {
    const auto name = name_of(member.node);
    const auto* entry = fences_.pending(name);
    auto node_status = Standing::member;
    if (entry != nullptr && entry->dispatched && entry->returned && is_fencing_enabled())
      node_status = has_rebooted(*entry, member.node) ? Standing::left : Standing::unclean;
    changed = set_standing(cib_.document(), uuid_of(member.node), name, node_status) || changed;
  }
  if (changed) cib_.touch();
}

FenceEffect Replica::apply(const Fenced& fenced, const cib::Document* devices) {
  auto* entry = fences_.find(fenced.number);
  // An outcome can be sent again after a sync, or arrive after a confirmation. Only the first one counts.
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return FenceEffect::none;
  cib_.touch();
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
    attributes::remove_transient(cib_.document(), uuid_of(*node), model::unfenced_attribute);
  if (fenced.success && node && record.action != "on")
    two_nodes_.on_peer_fenced(*node, can_still_fence(*node, fenced, devices != nullptr ? *devices : cib()));
  const auto effect = fenced.success && node ? complete_fence(*entry, *node, fenced.self_fenced) : FenceEffect::failed;
  review_fences();
  return effect;
}

FenceEffect Replica::complete_fence(FenceEntry& entry, NodeId node, bool self_fenced) {
  const bool was_member = is_member(node);
  if (entry.record.action == "on") {
    if (was_member)
      attributes::set_transient(cib_.document(), uuid_of(node), model::unfenced_attribute,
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
    // The outcome is a safe message. Delivery in a regular configuration (`partition_.together` is empty) proves that
    // every node acknowledged it. In a transitional configuration, it proves that only for the nodes in
    // `partition_.together`.
    const bool is_same_boot = !entry.fenced_incarnation.boot.empty() && !has_rebooted(entry, node);
    const bool is_alive =
        partition_.together.empty() ||
        std::find(partition_.together.begin(), partition_.together.end(), node) != partition_.together.end();
    if (!is_same_boot && is_alive) {
      entry.fenced_incarnation = {};
      return FenceEffect::outdated;
    }
    entry.fenced_incarnation = nodes_.incarnation_of(node);
  }
  mark_fenced(node, evidence_of(entry, node, self_fenced));
  // The departure that follows must not mark the node as lost, or it would be fenced a second time.
  entry.departure_pending = was_member;
  if (was_member) {
    // The target is removed without waiting for its departure. It may be the DC, and after storage fencing it may need
    // minutes to stop its resources and leave.
    nodes_.remove_member(node);
    refresh_rights();
  }
  return FenceEffect::down;
}

bool Replica::survives_fence(NodeId peer, const Fenced& fenced, const cib::Document& devices) const {
  const bool may_peer_act = quorum().two_node ? quorum().members.size() == 1 : ignores_quorum() && !quorum().quorate;
  if (!may_peer_act || is_in_ring(peer)) return false;
  return std::ranges::none_of(
      used_devices(devices, {name_of(peer), false, {fenced.delegate}}, fenced),
      [](const fencer::Device& device) { return fencer::cuts_power(device) || device.self_fencing; });
}

bool Replica::has_cut_storage(NodeId peer, const Fenced& fenced, const cib::Document& devices) const {
  return std::ranges::any_of(used_devices(devices, {name_of(peer), false, {fenced.delegate}}, fenced),
                             &fencer::Device::unfences);
}

bool Replica::can_absent_node_act() const {
  return quorum().two_node ? !quorum().wait_for_all || ignores_quorum() : ignores_quorum() && !quorum().quorate;
}

bool Replica::can_still_fence(NodeId peer, const Fenced& fenced, const cib::Document& devices) const {
  if (!quorum().two_node || !survives_fence(peer, fenced, devices)) return false;
  const auto own_name = name_of(quorum().members.front()), peer_name = name_of(peer);
  // Any other kind of device has isolated the peer, for example by cutting its network.
  if (!has_cut_storage(peer, fenced, devices)) return false;
  // The peer keeps running, has quorum, and does not know that it was fenced. Only its storage devices will fail, so it
  // can still fence this node if one level has none of them.
  return std::ranges::any_of(
      fencer::fencing_levels_for(cib(), {own_name, false, {peer_name}}, fenced.at).levels,
      [](const fencer::Level& level) { return std::ranges::none_of(level, &fencer::Device::unfences); });
}

Answer Replica::run(const FenceCleanupRequest& cleanup) {
  if (!cleanup.node.empty() && !node_of(cleanup.node))
    return Error{msg::controller::unknown_node(cleanup.node), ErrorKind::not_found};
  if (fences_.remove_failed(cleanup.node, unfencings_that_delay_a_fence())) cib_.touch();
  return Done{};
}

}  // namespace relevo::controller
