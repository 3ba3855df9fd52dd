// The local programs: their connections, their requests, their events. What has to wait: sessions_flow.cpp.
#include "membership/daemon/sessions.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "common/io/fd.hpp"
#include "common/ipc/library_report.hpp"
#include "common/ipc/signs_of_life.hpp"
#include "common/log/log.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/client/convert.hpp"
#include "membership/daemon/session.hpp"

namespace relevo::membership {
namespace {

using Type = ipc::MembershipFrame;

constexpr std::size_t max_sessions = 512;

struct EncodedEvent {
  Type type;
  Bytes payload;
};

EncodedEvent encode(const stack::EventBody& body) {
  if (const auto* v = std::get_if<Configuration>(&body)) return {Type::configuration, ipc::encode(*v)};
  if (const auto* v = std::get_if<QuorumView>(&body)) return {Type::quorum, ipc::encode(*v)};
  if (const auto* v = std::get_if<groups::GroupView>(&body)) return {Type::group_view, ipc::encode(to_ipc(*v))};
  if (const auto* v = std::get_if<groups::GroupMessage>(&body)) return {Type::group_message, ipc::encode(to_ipc(*v))};
  const auto& rejected = std::get<stack::Rejected>(body);
  return {Type::rejected, ipc::encode(ipc::Rejected{rejected.group, rejected.tag, rejected.error})};
}

}  // namespace

Sessions::Sessions(Welcome welcome, SessionHooks hooks) : welcome_(std::move(welcome)), hooks_(std::move(hooks)) {}
Sessions::~Sessions() = default;

Status Sessions::listen(io::Loop& loop, const std::string& path) {
  auto server = io::UnixServer::listen(loop, path, access_.socket_mode(), [this](std::unique_ptr<io::Connection> connection) {
    on_client(std::move(connection));
  });
  if (!server) return pass(server.error());
  server_ = std::move(*server);
  loop_ = &loop;
  path_ = path;
  return {};
}

void Sessions::on_client(std::unique_ptr<io::Connection> connection) {
  if (sessions_.size() >= max_sessions) {
    log::write(Level::warning, msg::membership::client_refused(max_sessions));
    const auto reason = msg::membership::connection_limit(max_sessions);
    connection->close_with(static_cast<std::uint16_t>(Type::goodbye), ipc::encode(ipc::Goodbye{reason.text()}));
    return;
  }
  if (const auto reason = refusal(connection->peer()); !reason.empty()) {
    // The debug level is enough, because the client receives the reason.
    log::write(debug_note(Level::debug, "rejected a local client (pid {}): {}", connection->peer().pid, reason));
    connection->close_with(static_cast<std::uint16_t>(Type::goodbye), ipc::encode(ipc::Goodbye{reason.text()}));
    return;
  }
  const Id id = next_++;
  log::write(debug_note(Level::debug, "local client {} connected (pid {})", id, connection->peer().pid));
  auto& session = sessions_[id];
  session = std::make_unique<Session>();
  session->connection = std::move(connection);
  session->connection->limit_frames(ipc::max_multicast + 1024);
  const auto peer = session->connection->peer();
  session->facts = {id, peer.pid, peer.uid};
  session->connection->start([this, id](const io::Frame& frame) { on_frame(id, frame); },
                             [this, id](const UserMessage& reason) { on_gone(id, reason); });
  auto welcome = to_ipc(welcome_);
  welcome.client = id;
  send(id, Type::welcome, ipc::encode(welcome));
  if (!watchdog_state_.empty()) send_uncounted(id, Type::watchdog, watchdog_state_);
  hooks_.step(stack::ClientConnected{id, static_cast<std::uint32_t>(peer.pid)});
}

void Sessions::on_gone(Id id, const UserMessage& reason) {
  log::write(debug_note(Level::debug, "local client {} disconnected: {}", id, reason));
  forget(id);
}

void Sessions::end(Id id, const UserMessage& reason) {
  const auto found = sessions_.find(id);
  if (found == sessions_.end()) return;
  auto& session = *found->second;
  log::write(Level::warning, msg::membership::client_disconnected(id, session.facts.pid, reason));
  if (may_linger(session))
    session.connection->close_with(static_cast<std::uint16_t>(Type::goodbye), ipc::encode(ipc::Goodbye{reason.text()}));
  forget(id);
}

void Sessions::forget(Id id) {
  count_unread(id, 0);
  slow_.erase(id);
  const auto found = sessions_.find(id);
  if (found == sessions_.end()) return;
  const bool was_watching = !found->second->watched_nodes.empty();
  sessions_.erase(found);
  ++ended_;
  if (was_watching) step_watched_nodes();
  hooks_.step(stack::ClientGone{id});
}

Status Sessions::take(Id id, const io::Frame& frame) {
  const auto uid = sessions_.at(id)->facts.uid;
  switch (static_cast<Type>(frame.type)) {
    case Type::join:
    case Type::leave: {
      auto v = ipc::decode_group_request(frame.payload);
      if (!v) return pass(v.error());
      if (auto why = Access::group_refusal(uid, v->group); !why.empty()) return fail(ErrorKind::permission, why);
      const bool join = static_cast<Type>(frame.type) == Type::join;
      request(id, join ? stack::Input(stack::ClientJoin{id, v->group}) : stack::Input(stack::ClientLeave{id, v->group}));
      return {};
    }
    case Type::multicast: {
      auto v = ipc::decode_multicast_request(frame.payload);
      if (!v) return pass(v.error());
      if (auto why = Access::group_refusal(uid, v->group); !why.empty()) return fail(ErrorKind::permission, why);
      const auto guarantee = v->safe ? groups::Guarantee::safe : groups::Guarantee::agreed;
      request(id, stack::ClientMulticast{id, std::move(v->group), guarantee, {v->payload.begin(), v->payload.end()}, v->tag});
      return {};
    }
    case Type::flush:
    case Type::ping:
    case Type::report:
    case Type::control: {
      auto v = ipc::decode_numbered_request(frame.payload);
      if (!v) return pass(v.error());
      if (static_cast<Type>(frame.type) == Type::ping) {
        if (const auto longest = ipc::parse_heartbeat_timeout(v->text))
          on_heartbeat(id, *longest);
        else
          on_ping(id, v->number);
      } else if (static_cast<Type>(frame.type) == Type::flush) {
        on_flush(id, v->number);
      } else if (static_cast<Type>(frame.type) == Type::report) {
        on_report(id, *v);
      } else {
        on_control(id, uid, *v);
      }
      return {};
    }
    default:
      return fail(ErrorKind::invalid, msg::membership::unknown_frame_type(frame.type));
  }
}

void Sessions::on_control(Id id, uid_t uid, const ipc::NumberedRequest& request) {
  if (access_.is_exempt(uid)) return run_command(id, request);
  const auto refusal = std::make_shared<UserMessage>();
  loop_->offload([refusal, access = access_, uid] { *refusal = access.command_refusal(uid); },
                 [this, alive = std::weak_ptr(alive_), id, refusal, request] {
                   if (alive.expired()) return;
                   if (refusal->empty()) return run_command(id, request);
                   send(id, Type::answer, ipc::encode(ipc::Answer{request.number, fail(ErrorKind::permission, *refusal)}));
                 },
                 io::Loop::Helping::configuration);
}

void Sessions::run_command(Id id, const ipc::NumberedRequest& request) {
  if (auto nodes = ipc::parse_watch_nodes_command(request.text)) {
    if (sessions_.contains(id)) on_watch_nodes(id, std::move(*nodes));
    return send(id, Type::answer, ipc::encode(ipc::Answer{request.number, std::string()}));
  }
  const std::weak_ptr<bool> alive = alive_;
  hooks_.control(request.text, [this, alive, id, number = request.number](Result<std::string> answer) {
    if (alive.expired()) return;
    publish_cmap();
    send(id, Type::answer, ipc::encode(ipc::Answer{number, std::move(answer)}));
  });
}

void Sessions::on_report(Id id, const ipc::NumberedRequest& request) {
  const bool watches = request.text == ipc::cmap_watch_report;
  auto report = hooks_.report(watches ? "cmap" : request.text);
  if (watches && report) sessions_.at(id)->watched_cmap = *report;
  send(id, Type::answer, ipc::encode(ipc::Answer{request.number, std::move(report)}));
}

void Sessions::publish_cmap() {
  if (std::ranges::none_of(sessions_, [](const auto& entry) { return entry.second->watched_cmap.has_value(); })) return;
  const auto report = hooks_.report("cmap");
  if (!report) return;
  for (const auto& [id, session] : sessions_) {
    if (!session->watched_cmap || session->watched_cmap == *report) continue;
    session->watched_cmap = *report;
    send(id, Type::cmap, to_bytes(*report));
  }
}

void Sessions::on_ping(Id id, std::uint32_t number) {
  constexpr std::size_t waiting_at_most = 64;  // more from one program tell nothing new
  if (hooks_.has_ring()) return send(id, Type::pong, ipc::encode(ipc::NumberedRequest{number, {}}));
  auto& pings = sessions_.at(id)->pings;
  pings.push_back(number);
  if (pings.size() > waiting_at_most) pings.pop_front();
}

void Sessions::deliver(const stack::ClientEvent& event) {
  if (is_refusal_of_offer(event)) {
    refused_ = true;
    return;
  }
  const auto encoded = encode(event.body);
  const auto* quorum = std::get_if<QuorumView>(&event.body);
  const auto reason =
      quorum != nullptr ? ipc::encode(ipc::QuorumReason{encode_message(quorum->typed_reason)}) : Bytes();
  const auto send_event = [&](Id id) {
    if (quorum != nullptr && !quorum->typed_reason.empty()) send_uncounted(id, Type::quorum_reason, reason);
    send(id, encoded.type, encoded.payload);
  };
  if (event.all) {
    for (const auto& [id, session] : sessions_) send_event(id);
  } else {
    for (const auto id : event.clients) send_event(id);
  }
}

void Sessions::set_watchdog_state(Bytes state) {
  watchdog_state_ = std::move(state);
  for (const auto& [id, session] : sessions_) send_uncounted(id, Type::watchdog, watchdog_state_);
}

/// Sends a frame that the statistics do not count as an event.
void Sessions::send_uncounted(Id id, Type type, const Bytes& payload) {
  const auto found = sessions_.find(id);
  if (found == sessions_.end() || slow_.contains(id)) return;
  found->second->connection->send(static_cast<std::uint16_t>(type), payload);
}

void Sessions::send(Id id, Type type, const Bytes& payload) {
  const auto found = sessions_.find(id);
  if (found == sessions_.end() || slow_.contains(id)) return;
  auto& session = *found->second;
  ++session.facts.events;
  session.connection->send(static_cast<std::uint16_t>(type), payload);
  watch_unread(id, session);
}

std::vector<SessionFacts> Sessions::facts() const {
  std::vector<SessionFacts> out;
  for (const auto& [id, session] : sessions_) {
    out.push_back(session->facts);
    out.back().unread = session->connection->queued();
    out.back().held = session->held.size() + session->postponed.size();
  }
  return out;
}

UserMessage Sessions::refusal(const io::PeerCredentials& peer) const {
  const auto open = std::count_if(sessions_.begin(), sessions_.end(), [&](const auto& it) { return it.second->facts.uid == peer.uid; });
  return access_.refusal(peer, static_cast<std::size_t>(open));
}

void Sessions::set_access(Access access) {
  access_ = std::move(access);
  // Opening is decided at each connection; the mode only keeps those out at the door who cannot be meant.
  if (!path_.empty() && ::chmod(path_.c_str(), access_.socket_mode()) != 0)
    log::write(Level::warning, msg::membership::socket_chmod_failed(path_, io::errno_text(errno)));
}

void Sessions::set_nodes(const Welcome& welcome) {
  welcome_.nodes = welcome.nodes;
  for (const auto& [id, session] : sessions_) {
    auto again = to_ipc(welcome_);
    again.client = id;
    send(id, Type::welcome, ipc::encode(again));
  }
}

void Sessions::disconnect_all(const UserMessage& reason) {
  std::vector<Id> all;
  for (const auto& [id, session] : sessions_) all.push_back(id);
  for (const auto id : all) end(id, reason);
}

void Sessions::close() {
  server_.reset();
  life_.reset();
  for (auto& [id, session] : sessions_) {
    const ipc::Goodbye stopping{msg::membership::daemon_stopped().text()};
    session->connection->send(static_cast<std::uint16_t>(Type::goodbye), ipc::encode(stopping));
    session->connection->close();
  }
  sessions_.clear();
  unread_.clear();
  unread_of_all_ = 0;
  slow_.clear();
}

}  // namespace relevo::membership
