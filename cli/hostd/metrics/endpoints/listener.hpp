// The port for metrics and health checks, with or without TLS.
#pragma once

#include <map>
#include <memory>

#include "common/io/tls.hpp"

namespace relevo::cli::hostd::metrics {

/// Passes HTTP requests to a handler. After its destruction, open connections are closed at their next request.
class Listener {
 public:
  /// Errors: the port is in use, or this host does not have the address.
  static Result<std::unique_ptr<Listener>> open(io::Loop& loop, const Address& address, bool tls,
                                                io::HttpHandler handler);
  /// Presents this certificate on new TLS connections. Errors: the certificate cannot be used.
  Status use_certificate(const io::Certificate& certificate);
  [[nodiscard]] std::uint16_t port() const { return server_->port(); }

 private:
  Listener() = default;
  void begin_handshake(std::unique_ptr<io::TlsConnection> connection);

  std::shared_ptr<io::HttpHandler> handler_;
  std::unique_ptr<io::TlsServer> server_;
  std::map<const io::TlsConnection*, std::unique_ptr<io::TlsConnection>> handshakes_;
  std::string certificate_;
};

}  // namespace relevo::cli::hostd::metrics
