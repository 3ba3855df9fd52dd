// Requests between hosts. Each request has its own TLS connection, on which both ends prove their host keys first.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/protocol/operations.hpp"
#include "common/io/tls.hpp"

namespace relevo::cli::hostd {

/// The host to which a request is sent.
struct Destination {
  std::string name;     ///< used in messages
  std::string address;  ///< an IP address or a name
  std::uint16_t port = default_port;
  std::string key;  ///< the expected public key; if empty, any key is accepted and reported to `on_key`
};

/// Reads `address`, `port` and `key` from a host entry of the shared data.
[[nodiscard]] Destination destination_of(const std::string& name, const nlohmann::json& entry);

/// The client and the server of the protocol between hosts.
class Peers {
 public:
  /// `request_timeout` is the time that a client has from the end of the TLS handshake to the end of its request.
  Peers(io::Loop& loop, const Identity& identity, Duration request_timeout = 10s)
      : loop_(loop), identity_(identity), request_timeout_(request_timeout) {}
  ~Peers();

  /// Sends encoded arguments. `limit` is the longest time without a message from the server.
  ///
  /// `on_key` receives the verified key of the server before anything is sent to it. An empty `operation` sends no
  /// request, and only obtains that key.
  ///
  /// Errors: 403, if the key is not `to.key`; 503, if the host is unreachable or does not answer.
  void send(const Destination& to, const std::string& operation, const nlohmann::json& args, Duration limit,
            Responder responder, std::function<void(const std::string& key)> on_key = {});
  /// Performs an operation on another host.
  template <class Op>
  void request(const Destination& to, const Op& operation, const typename Op::Request& request, OnReply<Op> done,
               std::function<void(const std::string& key)> on_key = {}) {
    send(to, operation.wire.name, operation.arguments(request), operation.timeout, responder_for<Op>(std::move(done)),
         std::move(on_key));
  }

  /// Handles a request. The responder has the key and the address of the sender.
  using RequestHandler = std::function<void(const std::string& operation, const nlohmann::json& args, Responder)>;
  /// Returns whether a key is trusted. Only trusted hosts may send large messages.
  using IsTrusted = std::function<bool(const std::string& key)>;
  /// Serves an incoming connection.
  void receive(std::unique_ptr<io::TlsConnection> connection, const RequestHandler& on_request,
               const IsTrusted& is_trusted);

 private:
  struct Connection;
  void remove_connection(std::uint64_t id);

  io::Loop& loop_;
  const Identity& identity_;
  const Duration request_timeout_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, std::shared_ptr<Connection>> connections_;
};

}  // namespace relevo::cli::hostd
