// Keeps the nodes that each local client watches, and sends their signs of life to those clients only.
#include <utility>

#include "common/ipc/signs_of_life.hpp"
#include "membership/daemon/session.hpp"

namespace relevo::membership {

void Sessions::on_watch_nodes(Id id, std::set<NodeId> nodes) {
  sessions_.at(id)->watched_nodes = std::move(nodes);
  step_watched_nodes();
}

/// Gives the core the nodes that any client watches.
void Sessions::step_watched_nodes() {
  stack::WatchNodes all;
  for (const auto& [id, session] : sessions_)
    all.nodes.insert(session->watched_nodes.begin(), session->watched_nodes.end());
  hooks_.step(all);
}

void Sessions::deliver(const SignOfLife& sign, Instant now) {
  const auto frame = ipc::encode_sign_of_life(sign, now);
  for (const auto& [id, session] : sessions_) {
    if (!session->watched_nodes.contains(sign.node)) continue;
    // The heartbeat check follows in the same turn. It would always find this sign unread, and take the client for
    // hung.
    if (session->silence && session->connection->is_read()) session->silence->on_heartbeat();
    send(id, ipc::MembershipFrame::sign_of_life, frame);
  }
}

}  // namespace relevo::membership
