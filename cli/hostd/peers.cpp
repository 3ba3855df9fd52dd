// The protocol between hosts. The server sends its public key and a signature. The client verifies them, and sends its
// own key and signature and then the request. The server answers with progress lines and a final reply.
#include "cli/hostd/peers.hpp"

#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;
using resmgr::write_json;

constexpr std::size_t longest_message = 8U << 20;

io::TlsLimits limits_of_client() {
  io::TlsLimits limits;
  limits.max_frame = longest_message;
  limits.max_queued = 2 * longest_message;
  limits.only_relevo = true;
  return limits;
}

nlohmann::json proof_of(const Identity& identity, std::string_view end, const io::TlsBinding& binding) {
  return {{"key", identity.key()}, {"proof", identity.prove(end, binding)}};
}

/// Returns the public key of the peer, or an empty string if its signature is invalid.
std::string proven_key(const nlohmann::json& hello, std::string_view end, const io::TlsBinding& binding) {
  auto key = text_of(hello, "key");
  return is_proven(key, end, binding, text_of(hello, "proof")) ? key : std::string();
}

}  // namespace

Destination destination_of(const std::string& name, const nlohmann::json& entry) {
  return {name, text_of(entry, "address"), static_cast<std::uint16_t>(resmgr::number_of(entry, "port", usual_port)),
          text_of(entry, "key")};
}

/// The state of one connection, incoming or outgoing.
struct Peers::Errand {
  explicit Errand(io::Loop& loop) : timer(loop) {}
  std::unique_ptr<io::TlsConnection> connection;
  io::Timer timer;
  io::TlsBinding binding{};
  std::string key;  ///< the public key of the peer; empty until it is verified
  Talk talk;
};

Peers::~Peers() = default;

void Peers::forget(std::uint64_t id) {
  // The caller can be a handler of this connection, so destroy the connection only after the handler has returned.
  const auto found = errands_.find(id);
  if (found == errands_.end()) return;
  loop_.post([kept = std::move(found->second)] {});
  errands_.erase(found);
}

void Peers::ask(const Destination& to, const std::string& what, const nlohmann::json& words, Duration limit, Talk talk,
                std::function<void(const std::string&)> met) {
  const auto id = ++last_;
  auto errand = std::make_shared<Errand>(loop_);
  errand->talk = std::move(talk);
  errands_[id] = errand;
  const auto end = [this, id](Reply reply) {
    const auto found = errands_.find(id);
    if (found == errands_.end()) return;
    const auto told = found->second->talk.end;
    found->second->connection->close();
    forget(id);
    told(std::move(reply));
  };
  auto made = io::connect_tls(loop_, to.address, to.port, limits_of_client());
  if (!made) {
    errands_.erase(id);
    return loop_.post([told = errand->talk.end, message = made.error().message] { told(refuse(503, message)); });
  }
  errand->connection = std::move(*made);
  const auto unreached = [to](const std::string& reason) {
    return refuse(503, fmt::format("{} ({}) cannot be reached: {}. Check that relevo-hostd runs there, and that the "
                                   "firewall allows TCP port {}",
                                   to.name, to.address, reason, to.port));
  };
  const auto renew = [errand = errand.get(), end, unreached, limit, name = to.name] {
    errand->timer.after(limit, [errand, end, unreached, name] {
      end(errand->key.empty() ? unreached("timeout") : refuse(503, fmt::format("{} does not answer", name)));
    });
  };
  renew();
  io::TlsConnection::Handlers handlers;
  handlers.on_ready = [errand = errand.get()](const io::TlsBinding& binding) { errand->binding = binding; };
  handlers.on_closed = [errand = errand.get(), end, unreached, name = to.name,
                        where = to.address](const std::string& reason) {
    if (errand->key.empty()) return end(unreached(reason));
    end(refuse(503, fmt::format("{} ({}) cannot be reached: {}", name, where, reason)));
  };
  handlers.on_frame = [this, errand = errand.get(), end, renew, to, what, words,
                       met = std::move(met)](BytesView frame) {
    const auto message = resmgr::read_json(as_text(frame));
    if (!message || !message->is_object()) return end(refuse(503, fmt::format("{} speaks another language", to.name)));
    renew();
    if (errand->key.empty()) {
      errand->key = proven_key(*message, "server", errand->binding);
      if (errand->key.empty()) return end(refuse(503, fmt::format("{} cannot prove who it is", to.name)));
      if (!to.key.empty() && errand->key != to.key)
        return end(refuse(
            403, fmt::format("the key of {} has changed. If the host was reinstalled, run 'pcs host deauth {}' and "
                             "'pcs host auth'. Otherwise another machine may be using {}. Stored key: {}. "
                             "Offered key: {}",
                             to.name, to.name, to.address, fingerprint(to.key), fingerprint(errand->key))));
      if (met) met(errand->key);
      if (what.empty()) return end({200, nlohmann::json::object()});
      // Send only now that the server is verified, because the request can contain a password or a secret.
      errand->connection->send(as_bytes(write_json(proof_of(identity_, "client", errand->binding))));
      errand->connection->send(as_bytes(write_json({{"what", what}, {"words", words}})));
      return;
    }
    if (const auto line = message->find("line"); line != message->end() && line->is_string()) {
      if (errand->talk.line) errand->talk.line(line->get<std::string>());
      return;
    }
    end({static_cast<unsigned>(resmgr::number_of(*message, "status", 503)), object_of(*message, "answer")});
  };
  errand->connection->start(std::move(handlers));
}

void Peers::receive(std::unique_ptr<io::TlsConnection> connection, const Answering& answering, const Knowing& knows) {
  const auto id = ++last_;
  auto errand = std::make_shared<Errand>(loop_);
  errand->connection = std::move(connection);
  errands_[id] = errand;
  io::TlsConnection::Handlers handlers;
  handlers.on_ready = [this, id, errand = errand.get()](const io::TlsBinding& binding) {
    errand->binding = binding;
    // A host that loses power never closes its connection, which would then count against the limit forever.
    errand->timer.after(patience_, [this, id] { forget(id); });
    errand->connection->send(as_bytes(write_json(proof_of(identity_, "server", binding))));
  };
  handlers.on_closed = [this, id](const std::string&) { forget(id); };
  handlers.on_frame = [this, id, errand = errand.get(), answering, knows](BytesView frame) {
    const auto message = resmgr::read_json(as_text(frame));
    const auto leave = [&] {
      errand->connection->close();
      forget(id);
    };
    if (!message || !message->is_object()) return leave();
    if (errand->key.empty()) {
      errand->key = proven_key(*message, "client", errand->binding);
      if (errand->key.empty()) return leave();
      if (knows(errand->key)) errand->connection->allow_frames(longest_message);
      return;
    }
    // Look up the connection again for each message, because it may have closed before the reply is ready.
    const auto say = [this, id](const nlohmann::json& words) {
      const auto found = errands_.find(id);
      if (found != errands_.end()) found->second->connection->send(as_bytes(write_json(words)));
    };
    errand->timer.cancel();
    Talk talk;
    talk.line = [say](const std::string& line) { say({{"line", line}}); };
    talk.end = [this, id, say](const Reply& reply) {
      say({{"status", reply.status}, {"answer", reply.answer}});
      const auto found = errands_.find(id);
      if (found == errands_.end()) return;
      found->second->connection->close();
      forget(id);
    };
    answering({errand->key, ip_text(errand->connection->peer())}, text_of(*message, "what"),
              object_of(*message, "words"), std::move(talk));
  };
  errand->connection->start(std::move(handlers));
}

}  // namespace relevo::cli::hostd
