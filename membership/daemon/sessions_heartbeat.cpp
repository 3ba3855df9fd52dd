// Heartbeats between the membership daemon and the local clients that request monitoring. A client that hangs is
// disconnected, which removes it from its process groups. docs/internals/daemons.md describes the protocol.
#include <algorithm>
#include <utility>

#include "common/io/alarm.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/session.hpp"

namespace relevo::membership {

/// Handles a heartbeat ping. The first one starts the monitoring. `timeout` is the client's limit for its own silence.
void Sessions::on_heartbeat(Id id, Duration timeout) {
  auto& session = *sessions_.at(id);
  if (session.silence) {
    session.silence->set_limit(timeout);
    if (session.alarm.valid()) send_heartbeat(id, true);  // the client pings only when its timer has expired
    return;
  }
  session.silence.emplace(timeout, ipc::sign_interval);
  session.alarm = session.connection->take_descriptor();
  send_heartbeat(id, true);
  send(id, ipc::MembershipFrame::pong, ipc::encode(ipc::NumberedRequest{0, std::string(ipc::reading_will_do)}));
  if (life_) return;
  life_ = std::make_unique<io::Alarm>(*loop_, [this] { check_heartbeats(); });
  check_heartbeats();
}

/// Sends a heartbeat to a client: resets the client's timer, and sends a pong if one is due or `is_requested` is set.
///
/// The daemon's own clock drives the heartbeats. They cannot be replies to pings, because the daemon stops reading from
/// a client while the Totem ring accepts no more requests.
void Sessions::send_heartbeat(Id id, bool is_requested) {
  auto& session = *sessions_.at(id);
  const auto now = loop_->now();
  const bool is_timer_reset =
      session.alarm.valid() && io::move_alarm(session.alarm.get(), now + ipc::sign_missing(hooks_.patience()));
  // Half an interval is subtracted, because the pong would otherwise slip to the following heartbeat.
  if (is_timer_reset && !is_requested && now - session.told < ipc::told_interval - ipc::sign_interval / 2) return;
  session.told = now;
  send(id, ipc::MembershipFrame::pong, ipc::encode(ipc::NumberedRequest{0, ipc::heartbeat_text(hooks_.patience())}));
}

/// Sends a heartbeat to each monitored client, and disconnects the clients that have been silent for too long.
void Sessions::check_heartbeats() {
  std::vector<Id> watched, hanging;
  for (auto& [id, session] : sessions_) {
    if (!session->silence) continue;
    // A client that has read the last heartbeat is alive. So is one whose input the daemon has paused because its
    // requests are waiting.
    if (session->connection->is_read() || !session->held.empty() || !session->postponed.empty())
      session->silence->on_heartbeat();
    (session->silence->has_expired(loop_->now()) ? hanging : watched).push_back(id);
  }
  signs_given_ = loop_->now();
  for (const auto id : watched) send_heartbeat(id);
  for (const auto id : hanging) end(id, msg::membership::client_hangs());
  if (watched.empty()) return life_.reset();
  // The timer is slightly late, so that send_heartbeats_early() can usually send first, together with the network
  // heartbeats.
  life_->set(signs_given_ + heartbeat_interval() * 9 / 8);
}

void Sessions::report_drop_by_peer() {
  const auto frame = ipc::encode(ipc::NumberedRequest{0, std::string(ipc::dropped_by_peer)});
  for (const auto& [id, session] : sessions_)
    if (session->silence) send(id, ipc::MembershipFrame::pong, frame);
}

/// Returns the heartbeat interval. Two heartbeats may be late before a client treats the daemon as dead.
Duration Sessions::heartbeat_interval() const { return std::min(ipc::sign_interval, hooks_.patience() * 2 / 5); }

/// Sends the heartbeats early while the daemon is awake for other work, which saves a separate wake-up.
void Sessions::send_heartbeats_early() {
  if (life_ && loop_->now() - signs_given_ >= heartbeat_interval() / 4) check_heartbeats();
}

}  // namespace relevo::membership
