// Accepts only visible ASCII characters, so that a URL cannot add lines to the HTTP request.
#include "common/health/probe_target.hpp"

#include <algorithm>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/drill.hpp"

namespace relevo::health {

Result<ProbeTarget> parse_probe_target(std::string_view text) {
  const auto invalid = [] { return fail(ErrorKind::invalid, msg::drill::probe_invalid(max_probe_size)); };
  if (text.size() > max_probe_size || std::ranges::any_of(text, [](char c) { return c <= ' ' || c > '~'; }))
    return invalid();
  ProbeTarget target;
  target.uses_tls = text.starts_with("https://");
  std::string_view host;
  std::uint64_t port = 0;
  if (target.uses_tls || text.starts_with("http://")) {
    const auto rest = text.substr(0, text.find('#')).substr(text.find("//") + 2);
    host = rest.substr(0, rest.find_first_of("/?"));
    const auto path = rest.substr(host.size());
    port = target.uses_tls ? 443 : 80;
    target.path = fmt::format("{}{}", path.starts_with('/') ? "" : "/", path);
    target.http_request = fmt::format(
        "GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: relevo-drill\r\nConnection: close\r\n\r\n", target.path, host);
  } else if (text.starts_with("tcp:")) {
    host = text.substr(text.find(':') + 1);
  }
  if (const auto colon = host.rfind(':'); colon != std::string_view::npos && !host.ends_with(']')) {
    port = parse_uint(host.substr(colon + 1)).value_or(0);
    host = host.substr(0, colon);
  }
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
    if (!parse_ip(host)) return invalid();
  } else if (to_lower(host).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_") != std::string::npos) {
    return invalid();
  }
  if (host.empty() || port == 0 || port > UINT16_MAX) return invalid();
  target.host = host;
  target.port = static_cast<std::uint16_t>(port);
  return target;
}

}  // namespace relevo::health
