// The client side of the membership socket: requests out, events to the handlers.
#include "membership/client/client.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/io/alarm.hpp"
#include "common/io/heartbeat_timeout.hpp"
#include "common/io/unix_socket.hpp"
#include "common/ipc/membership.hpp"
#include "common/ipc/signs_of_life.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/client/convert.hpp"
#include "membership/client/listing.hpp"

namespace relevo::membership {
namespace {

using Type = ipc::MembershipFrame;

/// Requests that the daemon does not read, because its ring takes no more, wait up to here. Then: try_again.
constexpr std::size_t queue_limit = 4U << 20;
/// And on_ready is called when no more than this waits.
constexpr std::size_t queue_low = queue_limit / 2;

/// A program may be busy for a while with one thing: a plan for thousands of resources, a slow disk. Longer than the
/// kernel lease of an address, so that nobody starts elsewhere what is there yet.
constexpr Duration own_silence = std::chrono::seconds(5), own_sign_interval = std::chrono::seconds(1);

Error not_connected() { return Error{msg::membership::connection_gone(), ErrorKind::not_connected}; }

}  // namespace

struct Client::Impl : std::enable_shared_from_this<Client::Impl> {
  io::Loop* loop = nullptr;
  Handlers handlers;
  std::unique_ptr<io::Connection> connection;  // none once lost
  bool owned = true;                           // the Client lives; without it nobody is called
  std::uint64_t next_tag = 1;
  std::uint32_t next_number = 1;
  bool told_to_wait = false;                   // multicast said try_again and on_ready was not called since
  bool refused = false;                        // a goodbye came where a welcome was due
  std::optional<Welcome> welcome;
  std::optional<Configuration> configuration;
  std::optional<QuorumView> quorum;
  ipc::QuorumReason next_reason;  // for the next quorum view; an older daemon sends none
  std::map<std::uint32_t, std::function<void()>> pings, flushes;
  std::map<std::uint32_t, std::function<void(Result<std::string>)>> answers;
  std::set<NodeId> watched_nodes;
  bool watches = false;                // keep_watch was called
  std::optional<io::HeartbeatTimeout> silence;  // of the daemon, once it has agreed
  Duration limit{};                    // of that silence
  std::unique_ptr<io::Alarm> life;     // rings when a sign is missing; who gives them moves it, too
  bool owes_signs = true;              // the daemon does not see what is read
  bool is_asked = false;               // since it rang
  Instant sign_given{};

  void send(Type type, const Bytes& payload) {
    if (connection) connection->send(static_cast<std::uint16_t>(type), payload);
  }

  void ask(Type type, const std::string& text, std::function<void(Result<std::string>)> answer) {
    const auto number = next_number++;
    answers.emplace(number, std::move(answer));
    send(type, ipc::encode(ipc::NumberedRequest{number, text}));
  }

  void give_sign() {
    sign_given = loop->now();
    send(Type::ping, ipc::encode(ipc::NumberedRequest{0, ipc::heartbeat_text(own_silence)}));
  }

  /// The first sign takes the alarm along. A daemon that moves it wakes this process up only now and then.
  void begin_watch() {
    life = std::make_unique<io::Alarm>(*loop, [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->look_for_signs();
    });
    sign_given = loop->now();
    const auto sign = ipc::encode(ipc::NumberedRequest{0, ipc::heartbeat_text(own_silence)});
    if (connection) connection->send(static_cast<std::uint16_t>(Type::ping), sign, life->descriptor());
  }

  void on_pong(const ipc::NumberedRequest& pong) {
    if (pong.number != 0) return answer_one(pings, pong.number);
    if (pong.text == ipc::dropped_by_peer) return tell(handlers.on_dropped_by_peer);
    if (pong.text == ipc::reading_will_do) owes_signs = false;
    const auto longest = ipc::parse_heartbeat_timeout(pong.text);
    if (!longest) return;
    const auto now = loop->now();
    silence.emplace(*longest, *longest / 3);
    silence->on_heartbeat(now);
    limit = *longest;
    is_asked = false;
    // The daemon's signs keep the time: only when one is missing this side wakes up for itself.
    life->set(now + ipc::sign_missing(limit));
    if (owes_signs && now - sign_given >= own_sign_interval) give_sign();
    if (owned) tell(handlers.on_sign);
  }

  void look_for_signs() {
    if (!connection || !owned || !silence) return;
    const auto now = loop->now();
    if (!std::exchange(is_asked, true)) {
      silence->on_heartbeat(now - ipc::sign_missing(limit));  // that is when the alarm was moved last
      give_sign();
    }
    if (silence->has_expired(now)) return lost(msg::membership::daemon_hangs());
    life->set(now + limit / 4);
  }

  void on_frame(const io::Frame& frame) {
    if (silence) silence->on_heartbeat();
    const auto handled = dispatch(static_cast<Type>(frame.type), frame.payload);
    if (!handled && owned) lost(handled.error().reason);
  }

  /// Decodes and, when that went well, hands over. A handler may destroy the Client: nothing of it is used after.
  template <class T, class Handle>
  Status hand_over(Result<T> value, Handle handle) {
    if (!value) return pass(value.error());
    handle(std::move(*value));
    return {};
  }

  Status dispatch(Type type, BytesView in) {
    switch (type) {
      case Type::welcome:
        return hand_over(ipc::decode_welcome(in), [this](auto v) { tell(handlers.on_welcome, welcome.emplace(from_ipc(std::move(v)))); });
      case Type::configuration:
        return hand_over(ipc::decode_configuration(in), [this](auto v) { tell(handlers.on_configuration, configuration.emplace(std::move(v))); });
      case Type::quorum_reason:
        // The view has the English text too, so a malformed frame must not end the connection.
        next_reason = ipc::decode_quorum_reason(in).value_or(ipc::QuorumReason{});
        return {};
      case Type::watchdog: tell(handlers.on_watchdog, in); return {};
      case Type::sign_of_life:
        // A sign may have been on its way when the watch ended.
        if (const auto sign = ipc::decode_sign_of_life(in, loop->now()); sign && watched_nodes.contains(sign->node))
          tell(handlers.on_sign_of_life, *sign);
        return {};
      case Type::quorum:
        return hand_over(ipc::decode_typed_quorum_view(in, std::exchange(next_reason, {})),
                         [this](auto v) { tell(handlers.on_quorum, quorum.emplace(std::move(v))); });
      case Type::group_view:
        return hand_over(ipc::decode_group_view(in), [this](auto v) { tell(handlers.on_group, from_ipc(std::move(v))); });
      case Type::group_message:
        return hand_over(ipc::decode_group_message(in),
                         [this](const auto& v) { tell(handlers.on_message, from_ipc(v)); });
      case Type::rejected:
        return hand_over(ipc::decode_rejected(in),
                         [this](const auto& v) { tell(handlers.on_rejected, v.group, v.error); });
      case Type::pong:
        return hand_over(ipc::decode_numbered_request(in), [this](const auto& v) { on_pong(v); });
      case Type::flushed:
        return hand_over(ipc::decode_numbered_request(in), [this](const auto& v) { answer_one(flushes, v.number); });
      case Type::goodbye:
        refused = !welcome;
        return hand_over(ipc::decode_goodbye(in), [this](const auto& v) { lost(verbatim(v.reason)); });
      case Type::answer:
        return hand_over(ipc::decode_answer(in), [this](auto v) { on_answer(std::move(v)); });
      default: return {};  // a newer daemon may say more than this program understands
    }
  }

  template <class Handler, class... Args>
  void tell(const Handler& handler, Args&&... args) {
    if (handler) handler(std::forward<Args>(args)...);
  }

  void answer_one(std::map<std::uint32_t, std::function<void()>>& asked, std::uint32_t number) {
    auto found = asked.extract(number);
    if (!found.empty()) tell(found.mapped());
  }

  void on_answer(ipc::Answer answer) {
    auto found = answers.extract(answer.number);
    if (!found.empty()) tell(found.mapped(), std::move(answer.text));
  }

  /// A name that is too long is no request to the daemon, which would end the connection.
  void ask_group(Type type, const std::string& group) {
    if (group.size() <= ipc::max_group_name) return send(type, ipc::encode(ipc::GroupRequest{group}));
    loop->post([weak = weak_from_this(), group] {
      const auto self = weak.lock();
      if (!self || !self->owned) return;
      self->tell(
          self->handlers.on_rejected, group,
          Error{msg::membership::client_invalid_group_name(ipc::max_group_name, group.size()), ErrorKind::invalid});
    });
  }

  /// The daemon reads on: the owner may go on, too.
  void wait_for_room() {
    if (told_to_wait) return;
    told_to_wait = true;
    connection->on_drained(queue_low, [weak = weak_from_this()] {
      const auto self = weak.lock();
      if (!self || !self->owned || !self->told_to_wait) return;
      self->told_to_wait = false;
      self->tell(self->handlers.on_ready);
    });
  }

  /// The end of the connection, told once: first to those who wait for an answer, then to the owner.
  void lost(const UserMessage& reason) {
    const auto kind = refused ? ErrorKind::permission : ErrorKind::not_connected;
    connection.reset();
    pings.clear();
    flushes.clear();
    for (auto& [number, answer] : std::exchange(answers, {})) {
      if (owned) tell(answer, in_context(Error{reason, kind}, "relevo-membershipd"));
    }
    if (owned) tell(std::exchange(handlers.on_lost, nullptr), reason.text());
  }
};

Client::Client(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}

Client::~Client() {
  impl_->owned = false;
  impl_->life.reset();
  impl_->connection.reset();
}

Result<std::unique_ptr<Client>> Client::connect(io::Loop& loop, const std::string& socket_path, Handlers handlers) {
  auto connection = io::connect_unix(loop, socket_path);
  if (!connection && connection.error().kind == ErrorKind::permission)
    return fail(ErrorKind::permission, msg::membership::permission_denied(connection.error().reason));
  if (!connection) return in_context(connection.error(), "relevo-membershipd");
  auto impl = std::make_shared<Impl>();
  impl->loop = &loop;
  impl->handlers = std::move(handlers);
  impl->connection = std::move(*connection);
  // The connection must not keep alive what owns it: a weak reference, made strong while a handler runs.
  const std::weak_ptr<Impl> weak = impl;
  impl->connection->start(
      [weak](const io::Frame& frame) {
        if (const auto self = weak.lock()) self->on_frame(frame);
      },
      [weak](const UserMessage& reason) {
        if (const auto self = weak.lock()) self->lost(reason);
      });
  return std::make_unique<Client>(std::move(impl));
}

void Client::join(const std::string& group) { impl_->ask_group(Type::join, group); }
void Client::leave(const std::string& group) { impl_->ask_group(Type::leave, group); }

Status Client::multicast(const std::string& group, groups::Guarantee guarantee, BytesView payload) {
  if (!impl_->connection) return pass(not_connected());
  if (payload.size() > ipc::max_multicast) {
    return fail(ErrorKind::invalid, msg::membership::client_message_too_long(payload.size(), ipc::max_multicast));
  }
  if (group.empty() || group.size() > ipc::max_group_name) {
    return fail(ErrorKind::invalid, msg::membership::client_invalid_group_name(ipc::max_group_name, group.size()));
  }
  if (impl_->connection->queued() >= queue_limit) {
    impl_->wait_for_room();
    return fail(ErrorKind::try_again, msg::membership::daemon_busy());
  }
  const bool safe = guarantee == groups::Guarantee::safe;
  impl_->send(Type::multicast, ipc::encode(ipc::MulticastRequest{group, safe, impl_->next_tag++, payload}));
  return {};
}

std::size_t Client::room() const {
  if (!impl_->connection) return 0;
  const auto room = queue_limit - std::min(impl_->connection->queued(), queue_limit);
  if (room == 0) impl_->wait_for_room();
  return room;
}

void Client::flush(std::function<void()> answer) {
  const auto number = impl_->next_number++;
  impl_->flushes.emplace(number, std::move(answer));
  impl_->send(Type::flush, ipc::encode(ipc::NumberedRequest{number, {}}));
}

void Client::list_groups(std::function<void(Result<std::vector<GroupInfo>>)> answer) {
  report("groups", [answer = std::move(answer)](Result<std::string> json) {
    answer(json ? read_groups(*json) : Result<std::vector<GroupInfo>>(pass(json.error())));
  });
}

const std::optional<Welcome>& Client::welcome() const { return impl_->welcome; }
const std::optional<Configuration>& Client::configuration() const { return impl_->configuration; }
const std::optional<QuorumView>& Client::quorum() const { return impl_->quorum; }
bool Client::refused() const { return impl_->refused; }

void Client::ping(std::function<void()> answer) {
  const auto number = impl_->next_number++;
  impl_->pings.emplace(number, std::move(answer));
  impl_->send(Type::ping, ipc::encode(ipc::NumberedRequest{number, {}}));
}

void Client::keep_watch() {
  // One sign only until the daemon answers in kind: an older one would keep all of them until it has a ring.
  if (!std::exchange(impl_->watches, true)) impl_->begin_watch();
}

void Client::watch_nodes(const std::vector<NodeId>& nodes) {
  std::set<NodeId> wanted(nodes.begin(), nodes.end());
  if (wanted == impl_->watched_nodes) return;
  impl_->watched_nodes = std::move(wanted);
  impl_->ask(Type::control, ipc::watch_nodes_command(impl_->watched_nodes), nullptr);
}

void Client::report(const std::string& what, std::function<void(Result<std::string> json)> answer) {
  if (!impl_->connection) return answer(pass(not_connected()));
  impl_->ask(Type::report, what, std::move(answer));
}

void Client::command(const std::string& command, std::function<void(Result<std::string>)> answer) {
  if (!impl_->connection) return answer(pass(not_connected()));
  impl_->ask(Type::control, command, std::move(answer));
}

void Client::control(const std::string& command, std::function<void(Status)> answer) {
  if (!impl_->connection) return answer(pass(not_connected()));
  impl_->ask(Type::control, command, [answer = std::move(answer)](Result<std::string> text) {
    if (text) return answer({});
    answer(pass(text.error()));
  });
}

}  // namespace relevo::membership
