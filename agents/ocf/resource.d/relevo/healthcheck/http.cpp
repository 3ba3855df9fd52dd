// Sends one request through a chain of OpenSSL BIOs, which has a TLS filter for HTTPS.
#include "agents/ocf/resource.d/relevo/healthcheck/http.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>

#include <array>
#include <csignal>
#include <memory>

#include "common/message/codes/health_check.hpp"
#include "common/message/codes/service.hpp"
#include "common/net/tcp_probe.hpp"

namespace relevo::agents {
namespace {

using Stream = std::unique_ptr<BIO, void (*)(BIO*)>;

/// The certificate is not verified. All nodes usually have the same one, so its expiry would fail the check everywhere.
Stream with_tls(Stream plain, std::string server_name) {
  const std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context(::SSL_CTX_new(::TLS_client_method()), ::SSL_CTX_free);
  Stream filter(context ? ::BIO_new_ssl(context.get(), 1) : nullptr, ::BIO_free_all);
  if (!filter) return filter;
  SSL* tls = nullptr;
  ::BIO_ctrl(filter.get(), BIO_C_GET_SSL, 0, static_cast<void*>(&tls));
  if (!server_name.empty())
    ::SSL_ctrl(tls, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, server_name.data());
  ::BIO_push(filter.get(), plain.release());
  return filter;
}

Status request_status(const health::Check& check, const Address& target, int socket, net::ProbeDeadline deadline) {
  const bool uses_tls = check.kind == health::Check::Kind::https;
  // The exit reason omits the query, which can contain a secret.
  const auto url = fmt::format("{}://{}{}", uses_tls ? "https" : "http", to_string(target),
                               check.argument.substr(0, check.argument.find('?')));
  const auto failure = [&] {
    const char* cause = uses_tls ? ::ERR_reason_error_string(::ERR_get_error()) : nullptr;
    return fail(cause != nullptr ? msg::health_check::tls_failed(url, cause) : msg::service::no_response(url));
  };
  Stream stream(::BIO_new_socket(socket, BIO_NOCLOSE), ::BIO_free_all);
  if (stream && uses_tls) stream = with_tls(std::move(stream), check.host);
  if (!stream) return failure();
  const auto can_retry = [&] {
    return BIO_should_retry(stream.get()) != 0 &&
           net::is_ready_by(socket, BIO_should_write(stream.get()) != 0 ? POLLOUT : POLLIN, deadline);
  };
  auto request =
      fmt::format("GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: relevo-healthcheck\r\nConnection: close\r\n\r\n",
                  check.argument, check.host.empty() ? to_string(target) : check.host);
  for (std::size_t count = 0; !request.empty();) {
    if (::BIO_write_ex(stream.get(), request.data(), request.size(), &count) == 1)
      request.erase(0, count);
    else if (!can_retry())
      return failure();
  }
  constexpr auto status_offset = std::string_view("HTTP/1.1 ").size(), status_length = std::size_t{3};
  std::string response;
  std::array<char, 16384> buffer{};
  for (std::size_t count = 0; response.size() < status_offset + status_length;) {
    if (::BIO_read_ex(stream.get(), buffer.data(), buffer.size(), &count) == 1)
      response.append(buffer.data(), count);
    else if (!can_retry())
      return failure();
  }
  const auto status = response.substr(status_offset, status_length);
  if (!response.starts_with("HTTP/1.") || status.find_first_not_of("0123456789") != std::string::npos) return failure();
  return status[0] == '2' || status[0] == '3' ? Status{} : fail(msg::service::http_status(url, status));
}

}  // namespace

Status probe_http(const health::Check& check, const Address& target, Duration limit) {
  // OpenSSL writes without MSG_NOSIGNAL.
  (void)std::signal(SIGPIPE, SIG_IGN);
  return net::probe_tcp(target, limit, [&](int socket, net::ProbeDeadline deadline) {
    return request_status(check, target, socket, deadline);
  });
}

}  // namespace relevo::agents
