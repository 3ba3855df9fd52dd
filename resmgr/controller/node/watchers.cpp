// Sends snapshots to subscribers, and answers the clients that wait for an idle cluster.
#include "resmgr/controller/node/watchers.hpp"

#include <fmt/format.h>

namespace relevo::controller {
namespace {

/// Returns a short text that changes whenever the subscribers need a new snapshot. It is much cheaper than a snapshot.
std::string state_summary(const Replica& replica, bool synced) {
  const auto dc = replica.leader();
  return fmt::format("{} {} {} {} {} {} {} {}", cib::to_string(replica.cib().version()), replica.position(),
                     replica.lineage(), synced, replica.is_idle(), replica.quorum().quorate, replica.quorum().reason,
                     dc ? dc->node.value : 0);
}

}  // namespace

void Watchers::subscribe(ConnectionId connection, std::uint64_t request, Turn& turn) {
  subscribers_.insert(connection);
  turn.reply(connection, request, Done{});
  turn.out.pushes.push_back(connection);
}

void Watchers::client_gone(ConnectionId connection) {
  subscribers_.erase(connection);
  std::erase_if(idle_waiters_, [&](const auto& waiter) { return waiter.first == connection; });
}

void Watchers::answer_if_idle(const NodeView& node, Turn& turn) {
  if (!node.sync.is_synced() || !node.replica.is_idle()) return;
  for (const auto& [connection, request] : idle_waiters_) turn.reply(connection, request, Done{});
  idle_waiters_.clear();
}

void Watchers::push_changes(const NodeView& node, Turn& turn) {
  if (subscribers_.empty() || turn.now < next_push_) return;
  auto summary = state_summary(node.replica, node.sync.is_synced());
  if (summary == pushed_summary_) return;
  pushed_summary_ = std::move(summary);
  next_push_ = turn.now + push_spacing_;
  turn.out.pushes.assign(subscribers_.begin(), subscribers_.end());
}

std::optional<Instant> Watchers::next_deadline(Instant last_step) const {
  return !subscribers_.empty() && next_push_ > last_step ? std::optional(next_push_) : std::nullopt;
}

}  // namespace relevo::controller
