// Sends one request, and reads the status of the response.
#include "agents/ocf/resource.d/relevo/healthcheck/http.hpp"

#include <array>
#include <csignal>

#include "agents/ocf/resource.d/relevo/healthcheck/stream.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/service.hpp"
#include "common/net/tcp_probe.hpp"

namespace relevo::agents {
namespace {

Status request_status(const health::Check& check, const Address& target, int socket, net::ProbeDeadline deadline) {
  const bool uses_tls = check.kind == health::Check::Kind::https;
  // The exit reason omits the query, which can contain a secret.
  const auto url = fmt::format("{}://{}{}", uses_tls ? "https" : "http", to_string(target),
                               check.argument.substr(0, check.argument.find('?')));
  Stream stream(socket, deadline);
  const auto failure = [&] {
    const auto& cause = stream.tls_error();
    return fail(!cause.empty() ? msg::health_check::tls_failed(url, cause) : msg::service::no_response(url));
  };
  // The certificate is not verified. All nodes usually have the same one, so its expiry would fail the check
  // everywhere.
  if (uses_tls && !stream.start_tls(check.host)) return failure();
  const auto request =
      fmt::format("GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: relevo-healthcheck\r\nConnection: close\r\n\r\n",
                  check.argument, check.host.empty() ? to_string(target) : check.host);
  if (!stream.write(request)) return failure();
  constexpr auto status_offset = std::string_view("HTTP/1.1 ").size(), status_length = std::size_t{3};
  std::string response;
  std::array<char, 16384> buffer{};
  while (response.size() < status_offset + status_length) {
    const auto count = stream.read(buffer);
    if (count == 0) return failure();
    response.append(buffer.data(), count);
  }
  const auto status = response.substr(status_offset, status_length);
  if (!response.starts_with("HTTP/1.") || status.find_first_not_of("0123456789") != std::string::npos) return failure();
  return check.options.accepts_status(parse_uint(status).value_or(0)) ? Status{}
                                                                      : fail(msg::service::http_status(url, status));
}

}  // namespace

Status probe_http(const health::Check& check, const Address& target, Duration limit) {
  // The stream writes without MSG_NOSIGNAL.
  (void)std::signal(SIGPIPE, SIG_IGN);
  return net::probe_tcp(target, limit, [&](int socket, net::ProbeDeadline deadline) {
    return request_status(check, target, socket, deadline);
  });
}

}  // namespace relevo::agents
