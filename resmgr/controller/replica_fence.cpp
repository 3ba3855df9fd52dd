// Fences in the replicated state: who may be fenced, who does it, and what is true of a node afterwards.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/attributes/transient.hpp"
#include "resmgr/controller/fence_job.hpp"
#include "resmgr/controller/replica.hpp"

namespace relevo::controller {
namespace {

bool counts_as_done(const FenceEntry& entry, const FenceRequest& request) {
  const auto age = std::chrono::seconds(request.at.seconds - entry.record.at.seconds);
  return entry.record.state == model::FenceState::success && entry.record.action == request.order.action &&
         request.order.tolerance.count() > 0 && age <= request.order.tolerance;
}

bool has_fence_device(const cib::Document& cib) {
  const auto is_device = [](const pugi::xml_node& node) { return xml::attribute_or(node, "class") == "stonith"; };
  return !cib.section("resources").find_node(is_device).empty();
}

}  // namespace

std::optional<NodeId> Replica::unfenced_peer() const {
  if (!quorum_.two_node || quorum_.members.size() != 1 || level() < safe_fencing_level || !is_fencing_enabled())
    return std::nullopt;
  // With wait_for_all, a node that this one has never seen cannot have quorum on its own.
  const bool unseen_may_act = !quorum_.wait_for_all && cib::bool_option(cib_, "startup-fencing");
  for (const auto& [node, name] : names_) {
    if (node == quorum_.members.front() || is_member(node)) continue;
    const auto uuid = uuid_of(node);
    const bool may_be_active = has_standing(cib_, uuid) ? standing(cib_, uuid) != Standing::left : unseen_may_act;
    // Without a device the wait would never end, and no device could be added.
    if (may_be_active && has_fence_device(cib_)) return node;
  }
  return std::nullopt;
}

bool Replica::is_alone_with_arbiter() const {
  if (!quorum_.device_configured || quorum_.members.size() != 1 || votes_of_nodes() != 2) return false;
  // A node with a new disk has an empty CIB, which does not show the fence devices of its cluster.
  const bool may_have_device = !is_proven(quorum_.members.front()) || has_fence_device(cib_);
  return level() >= safe_fencing_level && is_fencing_enabled() && may_have_device;
}

void Replica::track_currency() {
  if (!quorum_.quorate) {
    // While the vote is in doubt, the arbiter gives it to no other node.
    if (!quorum_.in_doubt && currency_ == Currency::shared) currency_ = Currency::unknown;
    return;
  }
  if (!in_sync_ || !established_ || quorum_.ring != ring_.ring) return;
  if (quorum_.members.size() > 1 && seniority_.size() > 1) currency_ = Currency::shared;
  if (quorum_.members.size() > 1 || !is_alone_with_arbiter()) return;
  // Only this node can have raised the lineage in a ring of its own: its process has restarted since.
  if (currency_ == Currency::shared || lineage_ == ring_.ring.seq) currency_ = Currency::newest;
  // The peer may still store attributes on its own, and its version must not outrank this one.
  if (currency_ == Currency::newest) lineage_ = std::max(lineage_, ring_.ring.seq);
}

std::optional<NodeId> Replica::peer_that_may_be_ahead() const {
  if (still_fencing_peer_) return still_fencing_peer_;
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
  return entry != nullptr && entry->threatens_target();
}

bool Replica::may_fence() const {
  return level() >= fencing_level && (may_act() || (ignores_quorum() && !quorum_.quorate));
}

std::optional<std::string> Replica::knows_no_fencing() const {
  for (const auto& member : seniority_) {
    const auto known = peers_.find(member.node);
    if (known == peers_.end() || known->second.level < fencing_level) return name_of(member.node);
  }
  return std::nullopt;
}

std::optional<groups::Member> Replica::fencer_of(const std::string& target) const {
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
  if (!node) return fail(ErrorKind::not_found, "node '{}' is not known", order.node);
  if (!may_fence())
    return fail(ErrorKind::no_quorum, "only a partition with quorum may fence, and this one has none: {}",
                quorum_.reason);
  auto* pending = fences_.pending(order.node);
  if (order.confirm) return confirm_fence(request, *node, pending);
  if (pending != nullptr && pending->record.action == order.action) {
    // An administrator who asks for the same fence wants it even if the node returns.
    if (!planned) pending->planned = false;
    return pending->number;
  }
  if (pending != nullptr)
    return fail(ErrorKind::try_again,
                "'{}' of {} is at work already, asked for by {} on {}: try again when it has ended",
                pending->record.action, order.node, pending->record.client, pending->record.origin);
  if (const auto* last = fences_.newest(order.node); last != nullptr && counts_as_done(*last, request))
    return last->number;
  FenceEntry entry;
  entry.record = {order.node, order.action,  model::FenceState::pending, order.client, request.origin, "",
                  request.at, request.reason};
  entry.timeout = order.timeout;
  entry.delay = order.delay;
  entry.planned = planned && level() >= safe_fencing_level;
  touch();
  return fences_.add(std::move(entry), ring_.ring.seq).number;
}

Result<std::uint64_t> Replica::confirm_fence(const FenceRequest& request, NodeId node, FenceEntry* pending) {
  const auto& target = request.order.node;
  if (is_in_ring(node))
    return fail("{0} is not off: the other nodes hear it. To switch it off: pcs stonith fence {0}", target);
  const model::Fence record{target,
                            "off",
                            model::FenceState::success,
                            request.order.client,
                            request.origin,
                            "",
                            request.at,
                            "a person has confirmed that it is off"};
  auto& entry = pending != nullptr ? *pending : fences_.add({}, ring_.ring.seq);
  if (still_fencing_peer_ == node) still_fencing_peer_.reset();
  if (peer_that_may_be_ahead()) currency_ = Currency::confirmed;
  entry.record = record;
  entry.victim = {};
  take_down(node);
  touch();
  return entry.number;
}

bool Replica::begin_fence_call(const executor::Operation& call) {
  // A part of the ring that has lost the right meanwhile does not fence the others.
  if (!may_fence()) return false;
  const auto number = fence_number(call.transition_key);
  if (!number) return !is_fencing_call(call);
  auto* entry = fences_.find(*number);
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return false;
  if (level() < safe_fencing_level || !is_fencing_call(call) || std::exchange(entry->dispatched, true)) return true;
  entry->returned = false;
  if (const auto node = node_of(entry->record.target); node && incarnations_.contains(*node))
    entry->victim = incarnations_.at(*node);
  return true;
}

std::optional<std::uint64_t> Replica::apply(const PoweredOff& proof) {
  if (level() < safe_fencing_level || !may_fence() || proof.ring != ring_.ring || !is_unclean_and_silent(proof.node))
    return std::nullopt;
  const auto target = name_of(proof.node);
  auto* pending = fences_.pending(target);
  // A device that is rebooting the node reports it off for a moment. That fence brings its own outcome.
  if (pending != nullptr && (pending->dispatched || !pending->planned || !pending->threatens_target()))
    return std::nullopt;
  auto& entry = pending != nullptr ? *pending : fences_.add({}, ring_.ring.seq);
  entry.record = {target,
                  cib::text_option(cib_, "stonith-action") == "reboot" ? "reboot" : "off",
                  model::FenceState::success,
                  "relevo-resmgrd",
                  proof.origin,
                  proof.delegate,
                  proof.at,
                  "the fence device reported that it was already off"};
  take_down(proof.node);
  touch();
  return entry.number;
}

bool Replica::has_rebooted(const FenceEntry& entry, NodeId node) const {
  const auto known = incarnations_.find(node);
  return known != incarnations_.end() && !known->second.boot.empty() && !entry.victim.boot.empty() &&
         known->second.boot != entry.victim.boot;
}

void Replica::review_fences() {
  if (level() < safe_fencing_level) return;
  using Cause = CancelledFence::Cause;
  const bool has_lost_quorum = !quorum_.quorate && !ignores_quorum();
  bool changed = false;
  for (const auto& [node, name] : names_) {
    auto* entry = fences_.pending(name);
    if (entry == nullptr || entry->dispatched || !entry->threatens_target()) continue;
    if (!entry->planned) {
      // An administrator's fence continues when its target returns. The waiting client needs an outcome.
      entry->returned = false;
      if (!has_lost_quorum) continue;
      entry->record.state = model::FenceState::failed;
      entry->record.reason = "the partition lost quorum before a device was called";
    } else {
      if (!has_lost_quorum && !entry->returned && is_fencing_enabled()) continue;
      const auto cause = entry->returned   ? Cause::target_returned
                         : has_lost_quorum ? Cause::quorum_lost
                                           : Cause::fencing_disabled;
      cancelled_fences_.push_back({name, cause});
      fences_.cancel(entry->number);
    }
    changed = true;
  }
  // A node that returns after its device was called is about to lose power, and gets no resources. If it has rebooted
  // it holds nothing, so its resources are recovered at once. Otherwise they wait for the fence, as before.
  for (const auto& member : seniority_) {
    const auto name = name_of(member.node);
    const auto* entry = fences_.pending(name);
    auto stands = Standing::member;
    if (entry != nullptr && entry->dispatched && entry->returned && is_fencing_enabled())
      stands = has_rebooted(*entry, member.node) ? Standing::left : Standing::unclean;
    changed = set_standing(cib_, uuid_of(member.node), name, stands) || changed;
  }
  if (changed) touch();
}

FenceEffect Replica::apply(const Fenced& fenced) {
  auto* entry = fences_.find(fenced.number);
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return FenceEffect::none;
  touch();
  if (fenced.cancelled && level() >= safe_fencing_level) {
    cancelled_fences_.push_back({entry->record.target, CancelledFence::Cause::target_returned});
    fences_.cancel(fenced.number);
    review_fences();
    return FenceEffect::cancelled;
  }
  auto& record = entry->record;
  record.state = fenced.success ? model::FenceState::success : model::FenceState::failed;
  record.delegate = fenced.delegate;
  record.at = fenced.at;
  if (!fenced.success) record.reason = fenced.reason;
  const auto node = node_of(record.target);
  if (fenced.success && node && record.action != "on")
    still_fencing_peer_ = can_still_fence(*node, fenced) ? node : std::nullopt;
  const auto effect = fenced.success && node ? complete_fence(*entry, *node) : FenceEffect::failed;
  review_fences();
  return effect;
}

FenceEffect Replica::complete_fence(FenceEntry& entry, NodeId node) {
  const bool was_member = is_member(node);
  if (entry.record.action == "on") {
    if (was_member)
      attributes::set_transient(cib_, uuid_of(node), "#node-unfenced", fmt::format("{}", entry.record.at.seconds));
    return FenceEffect::let_in;
  }
  if (entry.returned && !entry.dispatched) return FenceEffect::outdated;
  if (entry.returned && was_member) {
    // The node joined at some time between the call and the answer. If it is still in the boot that the call was aimed
    // at, the device acted afterwards. Otherwise the delivery tells: the outcome travels as a safe message, so outside
    // a breaking ring the node has acknowledged it, and is alive after the device has acted.
    const bool is_same_boot = !entry.victim.boot.empty() && !has_rebooted(entry, node);
    const bool is_alive = together_.empty() || std::find(together_.begin(), together_.end(), node) != together_.end();
    if (!is_same_boot && is_alive) {
      entry.victim = {};
      return FenceEffect::outdated;
    }
    entry.victim = incarnations_[node];
  }
  take_down(node);
  entry.unnoticed = was_member;
  if (was_member && level() >= safe_fencing_level) {
    // It may be the DC, and after a storage fence it may take minutes to go.
    std::erase_if(seniority_, [node](const groups::Member& member) { return member.node == node; });
    refresh_rights();
  }
  return FenceEffect::down;
}

bool Replica::can_still_fence(NodeId peer, const Fenced& fenced) const {
  if (!quorum_.two_node || quorum_.members.size() != 1 || is_in_ring(peer) || level() < safe_fencing_level)
    return false;
  const auto own_name = name_of(quorum_.members.front()), peer_name = name_of(peer);
  const auto used = split(fenced.devices, ',');
  const auto controls_power = [](const fencer::Device& device) { return !device.unfences; };
  for (const auto& devices : fencer::ways_to(cib_, {peer_name, false, {own_name}}, fenced.at).levels)
    for (const auto& device : devices)
      if (controls_power(device) && std::ranges::find(used, device.id) != used.end()) return false;
  // The peer keeps running, has quorum, and does not know that it was fenced. Only its storage devices will fail.
  return std::ranges::any_of(
      fencer::ways_to(cib_, {own_name, false, {peer_name}}, fenced.at).levels,
      [&](const fencer::Level& devices) { return std::ranges::all_of(devices, controls_power); });
}

void Replica::take_down(NodeId node) {
  // Two halves share no node, so neither raises the lineage. But a peer that was in sync with this one has acknowledged
  // nothing since (unfenced_peer()), and its fence decides the race: this configuration outranks its own.
  const bool wins_race = quorum_.two_node && level() >= safe_fencing_level && has_standing(cib_, uuid_of(node));
  if (wins_race && !still_fencing_peer_ && in_sync_ && !is_in_ring(node)) lineage_ = std::max(lineage_, ring_.ring.seq);
  mark(node, Standing::left);
  attributes::node_state(cib_, uuid_of(node)).remove_child("lrm");
  orphaned_.erase(node);
}

Answer Replica::run(const FenceCleanupRequest& cleanup) {
  if (!cleanup.node.empty() && !node_of(cleanup.node))
    return Error{fmt::format("node '{}' is not known", cleanup.node), ErrorKind::not_found};
  if (fences_.forget_failed(cleanup.node)) touch();
  return Done{};
}

}  // namespace relevo::controller
