// The interface through which the TLS server passes a connection to the HTTP server. Other code uses http.hpp.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <functional>
#include <memory>
#include <optional>

#include "common/io/http.hpp"
#include "common/io/loop.hpp"

namespace relevo::io {

using TlsStream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;

/// A connection's share of the server's limits, which is freed with this object. The owner of the socket updates it.
struct ConnectionSlot {
  std::optional<Instant> idle_since;  ///< set while the connection waits for its client
  std::function<void()> close;        ///< closes the connection
};

/// A TLS stream after its handshake, with the objects that must live as long as the stream.
struct WebClient {
  TlsStream stream;
  std::shared_ptr<boost::asio::ssl::context> context;
  Address peer;
  std::shared_ptr<ConnectionSlot> slot;
};

/// Receives the HTTP connections. A program that creates no HttpService does not need to link the HTTP code.
class HttpService {
 public:
  virtual ~HttpService() = default;
  virtual void serve(Loop& loop, WebClient client) const = 0;
  /// Returns false if the server must skip the handshake. The service then uses only the socket of the stream.
  [[nodiscard]] virtual bool uses_tls() const = 0;
  /// Returns HttpLimits::replaces_idle_connections.
  [[nodiscard]] virtual bool replaces_idle_connections() const = 0;
};

}  // namespace relevo::io
