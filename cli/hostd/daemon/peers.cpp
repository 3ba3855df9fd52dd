// The protocol between hosts. The server sends its public key and a signature. The client verifies them, and sends its
// own key and signature and then the request. The server answers with progress lines and a final reply.
#include "cli/hostd/daemon/peers.hpp"

#include <nlohmann/json.hpp>

#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;
using resmgr::write_json;

constexpr std::size_t max_message_size = 8U << 20;

io::TlsLimits limits_of_client() {
  io::TlsLimits limits;
  limits.max_frame = max_message_size;
  limits.max_queued = 2 * max_message_size;
  limits.only_relevo = true;
  return limits;
}

nlohmann::json proof_of(const Identity& identity, std::string_view end, const io::TlsBinding& binding) {
  return {{"key", identity.key()}, {"proof", identity.sign(end, binding)}};
}

/// Returns the public key of the peer, or an empty string if its signature is invalid.
std::string verified_key(const nlohmann::json& hello, std::string_view end, const io::TlsBinding& binding) {
  auto key = text_of(hello, "key");
  return verify_signature(key, end, binding, text_of(hello, "proof")) ? key : std::string();
}

}  // namespace

Destination destination_of(const std::string& name, const nlohmann::json& entry) {
  return {name, text_of(entry, "address"), static_cast<std::uint16_t>(resmgr::number_of(entry, "port", default_port)),
          text_of(entry, "key")};
}

/// The state of one connection, incoming or outgoing.
struct Peers::Connection {
  explicit Connection(io::Loop& loop) : timer(loop) {}
  std::unique_ptr<io::TlsConnection> connection;
  io::Timer timer;
  io::TlsBinding binding{};
  std::string key;  ///< the public key of the peer; empty until it is verified
  Responder responder;
};

Peers::~Peers() = default;

void Peers::remove_connection(std::uint64_t id) {
  // The caller can be a handler of this connection, so destroy the connection only after the handler has returned.
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  loop_.post([kept = std::move(found->second)] {});
  connections_.erase(found);
}

void Peers::send(const Destination& to, const std::string& operation, const nlohmann::json& args, Duration limit,
                 Responder responder, std::function<void(const std::string&)> on_key) {
  const auto id = ++last_id_;
  auto state = std::make_shared<Connection>(loop_);
  state->responder = std::move(responder);
  connections_[id] = state;
  const auto end = [this, id](Reply reply) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    const auto on_reply = found->second->responder.end;
    found->second->connection->close();
    remove_connection(id);
    on_reply(std::move(reply));
  };
  auto made = io::connect_tls(loop_, to.address, to.port, limits_of_client());
  if (!made) {
    connections_.erase(id);
    return loop_.post(
        [on_reply = state->responder.end, message = made.error().reason] { on_reply(error_reply(503, message)); });
  }
  state->connection = std::move(*made);
  const auto unreachable_reply = [to](const UserMessage& reason) {
    return error_reply(503, msg::hostd::connect_failed(to.name, to.address, reason, to.port));
  };
  const auto restart_timer = [state = state.get(), end, unreachable_reply, limit, name = to.name] {
    state->timer.after(limit, [state, end, unreachable_reply, name] {
      end(state->key.empty() ? unreachable_reply(msg::hostd::connect_timeout())
                             : error_reply(503, msg::hostd::no_response(name)));
    });
  };
  restart_timer();
  io::TlsConnection::Handlers handlers;
  handlers.on_ready = [state = state.get()](const io::TlsBinding& binding) { state->binding = binding; };
  handlers.on_closed = [state = state.get(), end, unreachable_reply, name = to.name,
                        where = to.address](const UserMessage& reason) {
    if (state->key.empty()) return end(unreachable_reply(reason));
    end(error_reply(503, msg::hostd::connection_lost(name, where, reason)));
  };
  handlers.on_frame = [this, state = state.get(), end, restart_timer, to, operation, args,
                       on_key = std::move(on_key)](BytesView frame) {
    const auto message = resmgr::read_json(as_text(frame));
    if (!message || !message->is_object()) return end(error_reply(503, msg::hostd::protocol_mismatch(to.name)));
    restart_timer();
    if (state->key.empty()) {
      state->key = verified_key(*message, "server", state->binding);
      if (state->key.empty()) return end(error_reply(503, msg::hostd::signature_invalid(to.name)));
      if (!to.key.empty() && state->key != to.key)
        return end(error_reply(
            403, msg::hostd::host_key_changed(to.name, to.address, fingerprint(to.key), fingerprint(state->key))));
      if (on_key) on_key(state->key);
      if (operation.empty()) return end({200, nlohmann::json::object()});
      // Send only now that the server is verified, because the request can contain a password or a secret.
      state->connection->send(as_bytes(write_json(proof_of(identity_, "client", state->binding))));
      state->connection->send(as_bytes(write_json({{"what", operation}, {"words", args}})));
      return;
    }
    if (const auto line = message->find("line"); line != message->end() && line->is_string()) {
      if (state->responder.progress) state->responder.progress(line->get<std::string>());
      return;
    }
    end({static_cast<unsigned>(resmgr::number_of(*message, "status", 503)), object_of(*message, "answer")});
  };
  state->connection->start(std::move(handlers));
}

void Peers::receive(std::unique_ptr<io::TlsConnection> connection, const RequestHandler& on_request,
                    const IsTrusted& is_trusted) {
  const auto id = ++last_id_;
  auto state = std::make_shared<Connection>(loop_);
  state->connection = std::move(connection);
  connections_[id] = state;
  io::TlsConnection::Handlers handlers;
  handlers.on_ready = [this, id, state = state.get()](const io::TlsBinding& binding) {
    state->binding = binding;
    // A host that loses power never closes its connection, which would then count against the limit forever.
    state->timer.after(request_timeout_, [this, id] { remove_connection(id); });
    state->connection->send(as_bytes(write_json(proof_of(identity_, "server", binding))));
  };
  handlers.on_closed = [this, id](const UserMessage&) { remove_connection(id); };
  handlers.on_frame = [this, id, state = state.get(), on_request, is_trusted](BytesView frame) {
    const auto message = resmgr::read_json(as_text(frame));
    const auto disconnect = [&] {
      state->connection->close();
      remove_connection(id);
    };
    if (!message || !message->is_object()) return disconnect();
    if (state->key.empty()) {
      state->key = verified_key(*message, "client", state->binding);
      if (state->key.empty()) return disconnect();
      if (is_trusted(state->key)) state->connection->allow_frames(max_message_size);
      return;
    }
    // Look up the connection again for each message, because it may have closed before the reply is ready.
    const auto send_message = [this, id](const nlohmann::json& args) {
      const auto found = connections_.find(id);
      if (found != connections_.end()) found->second->connection->send(as_bytes(write_json(args)));
    };
    state->timer.cancel();
    Responder responder;
    responder.progress = [send_message](const std::string& line) { send_message({{"line", line}}); };
    responder.end = [this, id, send_message](const Reply& reply) {
      send_message({{"status", reply.status}, {"answer", reply.body}});
      const auto found = connections_.find(id);
      if (found == connections_.end()) return;
      found->second->connection->close();
      remove_connection(id);
    };
    responder.sender = {state->key, ip_text(state->connection->peer())};
    on_request(text_of(*message, "what"), object_of(*message, "words"), std::move(responder));
  };
  state->connection->start(std::move(handlers));
}

}  // namespace relevo::cli::hostd
