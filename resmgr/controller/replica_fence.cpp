// Fences in the replicated state: who may be fenced, who does it, and what is true of a node afterwards.
#include <fmt/format.h>

#include <algorithm>

#include "resmgr/attributes/transient.hpp"
#include "resmgr/controller/replica.hpp"

namespace relevo::controller {
namespace {

bool counts_as_done(const FenceEntry& entry, const FenceRequest& request) {
  const auto age = std::chrono::seconds(request.at.seconds - entry.record.at.seconds);
  return entry.record.state == model::FenceState::success && entry.record.action == request.order.action &&
         request.order.tolerance.count() > 0 && age <= request.order.tolerance;
}

}  // namespace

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

Result<std::uint64_t> Replica::begin_fence(const FenceRequest& request) {
  const auto& order = request.order;
  const auto node = node_of(order.node);
  if (!node) return fail(ErrorKind::not_found, "node '{}' is not known", order.node);
  if (!may_fence())
    return fail(ErrorKind::no_quorum, "only a partition with quorum may fence, and this one has none: {}",
                quorum_.reason);
  auto* pending = fences_.pending(order.node);
  if (order.confirm) return confirm_fence(request, *node, pending);
  if (pending != nullptr && pending->record.action == order.action) return pending->number;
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
  entry.record = record;
  take_down(node);
  touch();
  return entry.number;
}

FenceEffect Replica::apply(const Fenced& fenced) {
  auto* entry = fences_.find(fenced.number);
  if (entry == nullptr || entry->record.state != model::FenceState::pending) return FenceEffect::none;
  auto& record = entry->record;
  record.state = fenced.success ? model::FenceState::success : model::FenceState::failed;
  record.delegate = fenced.delegate;
  record.at = fenced.at;
  if (!fenced.success) record.reason = fenced.reason;
  touch();
  const auto node = node_of(record.target);
  if (!fenced.success || !node) return FenceEffect::failed;
  const auto is_it = [&](const groups::Member& member) { return member.node == *node; };
  const bool is_member = std::any_of(seniority_.begin(), seniority_.end(), is_it);
  if (record.action == "on") {
    if (is_member)
      attributes::set_transient(cib_, uuid_of(*node), "#node-unfenced", fmt::format("{}", fenced.at.seconds));
    return FenceEffect::let_in;
  }
  if (entry->returned) return FenceEffect::outdated;
  take_down(*node);
  entry->unnoticed = is_member;
  return FenceEffect::down;
}

void Replica::take_down(NodeId node) {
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
