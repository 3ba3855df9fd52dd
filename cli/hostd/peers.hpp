// Requests between hosts. Each request has its own TLS connection, on which both ends prove their host keys first.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "cli/hostd/identity.hpp"
#include "cli/hostd/talk.hpp"
#include "common/io/tls.hpp"

namespace relevo::cli::hostd {

/// The host to which a request is sent.
struct Destination {
  std::string name;     ///< used in messages
  std::string address;  ///< an IP address or a name
  std::uint16_t port = usual_port;
  std::string key;  ///< the expected public key; if empty, any key is accepted and reported to `met`
};

/// Reads `address`, `port` and `key` from a host entry of the shared data, or from the arguments of a request.
[[nodiscard]] Destination destination_of(const std::string& name, const nlohmann::json& entry);

/// The client and the server of the protocol between hosts.
class Peers {
 public:
  /// `patience` is the time that a client has from the end of the TLS handshake to the end of its request.
  Peers(io::Loop& loop, const Identity& identity, Duration patience = 10s)
      : loop_(loop), identity_(identity), patience_(patience) {}
  ~Peers();

  /// Sends a request. `limit` is the longest time without a message from the server.
  ///
  /// `met` receives the verified key of the server before anything is sent to it. An empty `what` sends no request, and
  /// only obtains that key.
  ///
  /// Errors: 403, if the key is not `to.key`; 503, if the host is unreachable or does not answer.
  void ask(const Destination& to, const std::string& what, const nlohmann::json& words, Duration limit, Talk talk,
           std::function<void(const std::string& key)> met = {});

  /// The host that sent a request. It has proved that it owns `key`, but the key is not necessarily trusted.
  struct Other {
    std::string key, address;
  };
  /// Handles a request.
  using Answering =
      std::function<void(const Other& from, const std::string& what, const nlohmann::json& words, Talk talk)>;
  /// Returns whether a key is trusted. Only trusted hosts may send large messages.
  using Knowing = std::function<bool(const std::string& key)>;
  /// Serves an incoming connection.
  void receive(std::unique_ptr<io::TlsConnection> connection, const Answering& answering, const Knowing& knows);

 private:
  struct Errand;
  void forget(std::uint64_t id);

  io::Loop& loop_;
  const Identity& identity_;
  const Duration patience_;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, std::shared_ptr<Errand>> errands_;
};

}  // namespace relevo::cli::hostd
