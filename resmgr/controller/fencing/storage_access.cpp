// Decides when a node asks the storage devices for its own status, and when it may be unfenced again.
#include "resmgr/controller/fencing/storage_access.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/message/codes/event.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// The pause after a query that has not ended the doubt.
constexpr auto query_interval = std::chrono::seconds(30);
/// The values of the doubt.
constexpr const char* unknown = "unknown";
constexpr const char* contested = model::contested_storage;

std::string doubt_attribute() { return std::string(model::storage_doubt_attribute); }

std::optional<std::string> last_unfencing(const OwnAttributes& own_attributes) {
  return own_attributes.value(std::string(model::unfenced_attribute));
}

void clear(std::string_view name, OwnAttributes& own_attributes) {
  if (const std::string attribute(name); own_attributes.value(attribute)) own_attributes.write(attribute, std::nullopt);
}

bool has_failures(const OwnAttributes& own_attributes) {
  const auto& values = own_attributes.values();
  return values && std::ranges::any_of(*values, [](const auto& one) { return one.first.starts_with("fail-count-"); });
}

/// Returns whether another partition can fence this node now.
bool may_be_fenced_unseen(const Replica& replica) {
  // While the arbiter's vote is in doubt, no other partition gets it.
  if (!replica.may_act()) return !replica.quorum().in_doubt;
  return replica.peer_to_fence_first().has_value();
}

/// An unclean node may be running the resources, and an unfencing would undo its fence of this node.
bool has_open_fence(const NodeView& node) {
  const auto& replica = node.replica;
  return replica.fences().is_pending(node.name()) ||
         std::ranges::any_of(replica.names(), [&](const auto& other) { return replica.is_unclean(other.first); });
}

}  // namespace

void StorageAccess::advance(const NodeView& node, const JobContext& context, std::uint64_t instance,
                            OwnAttributes& own_attributes, Turn& turn) {
  const auto& replica = node.replica;
  const auto unfencing = last_unfencing(own_attributes);
  // A node without a valid unfencing gets one from the next plan.
  if (!unfencing || unfencing == own_attributes.value(std::string(model::revoked_unfencing_attribute)))
    return query_.reset();
  if (may_be_fenced_unseen(replica)) {
    if (!own_attributes.value(doubt_attribute())) own_attributes.write(doubt_attribute(), unknown);
    next_query_ = {};
    return query_.reset();
  }
  const auto doubt = own_attributes.value(doubt_attribute());
  if (!doubt) return;
  // A DC of the previous release would not act on the answer.
  if (!node.sync.is_synced() || !replica.may_act() || node.in_safe_mode || replica.level() < recovery_level ||
      has_open_fence(node))
    return query_.reset();
  if (doubt == contested && !is_contested(node, own_attributes)) {
    own_attributes.write(doubt_attribute(), unknown);
    next_query_ = {};
  }
  // While the peer can still fence, no answer is final. It is then needed only to explain a failure.
  if (!query_ && turn.now >= next_query_ && (!is_contested(node, own_attributes) || has_failures(own_attributes))) {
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

void StorageAccess::conclude(const fencer::Outcome& outcome, const NodeView& node, OwnAttributes& own_attributes,
                             Turn& turn) {
  // An unfencing restarts the resources, and blocks them if it fails. A device that cannot tell justifies that only if
  // they are failing already.
  const bool is_lost = outcome.is_cut_off || (!outcome.success && has_failures(own_attributes));
  const auto peer = node.replica.absent_peer();
  if (is_contested(node, own_attributes)) {
    // If each of two nodes has cut the other one off, both would unfence themselves and run the resources.
    if (outcome.is_cut_off && peer)
      own_attributes.write(std::string(cib::storage_lost_notice), node.replica.name_of(*peer));
    return;
  }
  clear(cib::storage_lost_notice, own_attributes);
  if (outcome.success) return clear(doubt_attribute(), own_attributes);
  if (!is_lost) return;
  turn.say(Level::warning, msg::event::storage_access_lost(outcome.reason));
  own_attributes.write(std::string(model::revoked_unfencing_attribute), last_unfencing(own_attributes));
}

bool StorageAccess::is_contested(const NodeView& node, const OwnAttributes& own_attributes) const {
  if (own_attributes.value(doubt_attribute()) != contested) return false;
  const auto peer = node.replica.absent_peer();
  const auto* last = peer ? node.replica.fences().newest(node.replica.name_of(*peer)) : nullptr;
  return last == nullptr || last->number == contested_fence_ || last->record.state != model::FenceState::success ||
         last->record.action == "on";
}

void StorageAccess::on_result(const OpResult& result, Instant now) {
  if (query_) query_->on_result(result, now);
}

void StorageAccess::on_peer_cut_off(std::uint64_t fence, OwnAttributes& own_attributes) {
  contested_fence_ = fence;
  if (last_unfencing(own_attributes)) own_attributes.write(doubt_attribute(), contested);
}

void StorageAccess::on_synced(bool has_met_peer, OwnAttributes& own_attributes) {
  query_.reset();
  next_query_ = {};
  // A sync has one winner. A node that it shows as fenced stops its resources and leaves.
  if (has_met_peer && own_attributes.value(doubt_attribute()) == contested)
    own_attributes.write(doubt_attribute(), unknown);
}

bool StorageAccess::on_unfenced(OwnAttributes& own_attributes) {
  const bool was_lost = own_attributes.value(std::string(model::revoked_unfencing_attribute)) ||
                        own_attributes.value(std::string(cib::storage_lost_notice));
  query_.reset();
  clear(doubt_attribute(), own_attributes);
  clear(model::revoked_unfencing_attribute, own_attributes);
  clear(cib::storage_lost_notice, own_attributes);
  return was_lost;
}

}  // namespace relevo::controller
