// Decides when a node asks the storage devices for its own status, and when it may be unfenced again.
#include "resmgr/controller/node/storage_access.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/message/codes/event.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// The pause after a query that has not ended the doubt.
constexpr auto query_interval = std::chrono::seconds(30);

namespace doubts = model::storage_doubt;

std::string doubt_attribute() { return std::string(model::storage_doubt_attribute); }

/// Writes only a changed value, because each write causes a plan.
void set(std::string_view name, const std::optional<std::string>& value, OwnAttributes& own_attributes) {
  if (const std::string attribute(name); own_attributes.value(attribute) != value)
    own_attributes.write(attribute, value);
}

std::optional<std::string> last_unfencing(const OwnAttributes& own_attributes) {
  return own_attributes.value(std::string(model::unfenced_attribute));
}

bool has_unclean_node(const Replica& replica) {
  return std::ranges::any_of(replica.names(), [&](const auto& other) { return replica.is_unclean(other.first); });
}

/// Returns whether another partition can fence this node now.
bool may_be_fenced_unseen(const Replica& replica) {
  if (replica.may_act()) return replica.peer_to_fence_first().has_value();
  // With no-quorum-policy=ignore, every partition fences. While the arbiter's vote is in doubt, no other one gets it.
  return replica.may_fence() ? has_unclean_node(replica) : !replica.quorum().in_doubt;
}

/// Returns whether the node had access at its last query after it had fenced a peer that keeps running.
bool has_won_race(const OwnAttributes& own_attributes) {
  const auto doubt = own_attributes.value(doubt_attribute());
  return doubt == doubts::won || doubt == doubts::provisional;
}

/// Returns whether the node knows that it has lost its access, and waits for its unfencing.
bool is_revoked(const OwnAttributes& own_attributes) {
  const auto revoked = own_attributes.value(std::string(model::revoked_unfencing_attribute));
  return revoked && revoked == last_unfencing(own_attributes).value_or(*revoked);
}

}  // namespace

void StorageAccess::advance(const NodeView& node, const JobContext& context, std::uint64_t instance,
                            OwnAttributes& own_attributes, Turn& turn) {
  const auto& replica = node.replica;
  const auto doubt = [&] { return own_attributes.value(doubt_attribute()); };
  // A node that was never unfenced has no access to lose.
  if (!doubt() && !last_unfencing(own_attributes)) return;
  const bool is_exposed = may_be_fenced_unseen(replica);
  if (has_running_peer(own_attributes) && has_peer_stopped(replica)) {
    end_contest(own_attributes);
    next_query_ = {};
  } else if (is_exposed) {
    set(doubt_attribute(), has_running_peer(own_attributes) ? doubts::contested : doubts::unknown, own_attributes);
    next_query_ = {};
  }
  if (!doubt()) return;
  // An unclean node may be running the resources, and an unfencing would undo its fence of this node.
  if (is_exposed || !node.sync.is_synced() || !replica.may_fence() || has_unclean_node(replica) ||
      replica.fences().is_pending(node.name()) || (is_revoked(own_attributes) && doubt() != doubts::contested))
    return query_.reset();
  // Safe mode forbids the selection of devices. The probes of this node, and all starts, would wait for it to end.
  if (node.in_safe_mode) {
    if (doubt() == doubts::unknown) set(doubt_attribute(), doubts::unanswered, own_attributes);
    return query_.reset();
  }
  if (!query_ && turn.now >= next_query_) {
    fencer::JobRequest request{node.name(), "on", {}, {}, turn.wall, fencer::Purpose::check_access};
    query_.emplace(replica, context, std::move(request), fmt::format("access:{}:{:x}", ++queries_, instance), instance,
                   turn.now);
  }
  if (!query_) return;
  query_->on_time(turn.now);
  std::vector<Message> calls;
  query_->send(calls, turn.wall);
  for (const auto& call : calls) node.send(call, turn);
  if (const auto outcome = query_->outcome()) {
    query_.reset();
    next_query_ = turn.now + query_interval;
    conclude(*outcome, node, own_attributes, turn);
  }
}

void StorageAccess::end_contest(OwnAttributes& own_attributes) {
  owes_unfencing_ |= own_attributes.value(doubt_attribute()) == doubts::provisional;
  set(doubt_attribute(), doubts::unknown, own_attributes);
}

void StorageAccess::conclude(const fencer::Outcome& outcome, const NodeView& node, OwnAttributes& own_attributes,
                             Turn& turn) {
  std::optional<std::string> doubt, peer_to_confirm;
  if (has_running_peer(own_attributes)) {
    // Each node asks after its own fence has succeeded, so they cannot both find that they have access. The peer can
    // still fence this node later, and may then be running the resources.
    const bool has_won = outcome.success || (!outcome.is_cut_off && has_won_race(own_attributes));
    // With wait_for_all, the loser gets its storage back only after a sync with this node.
    doubt = !has_won ? doubts::contested : node.replica.can_absent_node_act() ? doubts::provisional : doubts::won;
    if (const auto peer = running_peer(node.replica); peer && !has_won) peer_to_confirm = node.replica.name_of(*peer);
  } else if (outcome.is_cut_off) {
    turn.say(Level::warning, msg::event::storage_access_lost(outcome.reason));
    set(model::revoked_unfencing_attribute, last_unfencing(own_attributes).value_or("0"), own_attributes);
    doubt = own_attributes.value(doubt_attribute());
  } else if (!outcome.success) {
    // A device that is away must not stop healthy resources.
    doubt = doubts::unanswered;
  } else if (std::exchange(owes_unfencing_, false)) {
    // Only this answer makes the `on` safe. An earlier one could give the storage back to stale copies.
    set(model::unfenced_attribute, std::nullopt, own_attributes);
  }
  set(doubt_attribute(), doubt, own_attributes);
  set(cib::storage_lost_notice, peer_to_confirm, own_attributes);
  set(cib::storage_unknown_notice, doubt == doubts::unanswered ? std::optional("true") : std::nullopt, own_attributes);
}

bool StorageAccess::has_running_peer(const OwnAttributes& own_attributes) {
  return own_attributes.value(doubt_attribute()) == doubts::contested || has_won_race(own_attributes);
}

std::optional<NodeId> StorageAccess::running_peer(const Replica& replica) const {
  return cut_off_peer_ ? cut_off_peer_ : replica.absent_peer();
}

void StorageAccess::restore_contest(std::optional<AttributeMap>& attributes) {
  if (!attributes) attributes.emplace();
  attributes->try_emplace(doubt_attribute(), doubts::contested);
}

bool StorageAccess::has_peer_stopped(const Replica& replica) const {
  const auto peer = running_peer(replica);
  const auto* last = peer ? replica.fences().newest(replica.name_of(*peer)) : nullptr;
  return last != nullptr && last->number != contested_fence_ && last->record.state == model::FenceState::success &&
         last->record.action != "on";
}

void StorageAccess::on_result(const OpResult& result, Instant now) {
  if (query_) query_->on_result(result, now);
}

void StorageAccess::on_peer_cut_off(NodeId peer, std::uint64_t fence, bool may_be_mutual,
                                    OwnAttributes& own_attributes) {
  cut_off_peer_ = peer;
  contested_fence_ = fence;
  query_.reset();
  next_query_ = {};
  // A new process does not know of an earlier unfencing. Its peer may be in the same state, and both would be unfenced.
  if (last_unfencing(own_attributes) || own_attributes.value(doubt_attribute()) || may_be_mutual)
    set(doubt_attribute(), doubts::contested, own_attributes);
}

void StorageAccess::on_synced(bool has_met_peer, OwnAttributes& own_attributes) {
  query_.reset();
  next_query_ = {};
  // A sync has one winner. A node that it shows as fenced stops its resources and leaves.
  if (has_met_peer && own_attributes.value(doubt_attribute())) end_contest(own_attributes);
}

bool StorageAccess::on_unfenced(OwnAttributes& own_attributes) {
  const bool was_lost = own_attributes.value(std::string(model::revoked_unfencing_attribute)) ||
                        own_attributes.value(std::string(model::failed_unfencing_attribute)) ||
                        own_attributes.value(std::string(cib::storage_lost_notice));
  query_.reset();
  // A running peer can still fence this node.
  if (!has_running_peer(own_attributes)) set(doubt_attribute(), std::nullopt, own_attributes);
  set(model::revoked_unfencing_attribute, std::nullopt, own_attributes);
  set(cib::storage_lost_notice, std::nullopt, own_attributes);
  set(cib::storage_unknown_notice, std::nullopt, own_attributes);
  set(model::failed_unfencing_attribute, std::nullopt, own_attributes);
  return was_lost;
}

void StorageAccess::on_unfencing_failed(OwnAttributes& own_attributes) {
  set(model::failed_unfencing_attribute, "true", own_attributes);
}

}  // namespace relevo::controller
