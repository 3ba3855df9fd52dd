// Opens the port, and sets the limits for its anonymous clients.
#include "cli/hostd/metrics/endpoints/listener.hpp"

#include "common/io/http/plain.hpp"

namespace relevo::cli::hostd::metrics {
namespace {
constexpr std::size_t max_connections = 256, max_connections_per_address = 64;
}  // namespace

Result<std::unique_ptr<Listener>> Listener::open(io::Loop& loop, const Address& address, bool tls,
                                                 io::HttpHandler handler) {
  std::unique_ptr<Listener> listener(new Listener);
  auto server = io::TlsServer::listen(loop, address, {}, max_connections,
                                      std::bind_front(&Listener::begin_handshake, listener.get()));
  if (!server) return pass(server.error());
  listener->server_ = std::move(*server);
  listener->handler_ = std::make_shared<io::HttpHandler>(std::move(handler));
  const auto handle = [weak = std::weak_ptr(listener->handler_)](io::HttpRequest request, io::HttpExchange exchange) {
    if (const auto current = weak.lock()) (*current)(std::move(request), std::move(exchange));
  };
  io::HttpLimits limits;
  limits.body = 0;
  // A load balancer takes a node out of service if idle clients keep its health check from being answered.
  limits.replaces_idle_connections = true;
  listener->server_->serve_web(
      tls ? io::make_http_service(handle, limits) : io::make_plain_http_service(handle, limits),
      max_connections_per_address);
  return listener;
}

void Listener::begin_handshake(std::unique_ptr<io::TlsConnection> connection) {
  auto* const started = connection.get();
  handshakes_[started] = std::move(connection);
  // An HTTP client is handed to the HTTP service and reported as closed. A client that wants frames is disconnected.
  const auto forget = [this, started](const auto&) { handshakes_.erase(handshakes_.find(started)); };
  started->start({forget, {}, forget});
}

Status Listener::use_certificate(const io::Certificate& certificate) {
  if (certificate.certificate.empty() || certificate.certificate == certificate_) return {};
  certificate_ = certificate.certificate;
  return server_->use_certificate(certificate);
}

}  // namespace relevo::cli::hostd::metrics
