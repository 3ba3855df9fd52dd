// Accepts only visible ASCII characters, so that a URL cannot add lines to the HTTP request.
#include "common/health/probe_target.hpp"

#include <algorithm>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/base/url.hpp"
#include "common/message/codes/drill.hpp"

namespace relevo::health {

Result<ProbeTarget> parse_probe_target(std::string_view text) {
  const auto invalid = [] { return fail(ErrorKind::invalid, msg::drill::probe_invalid(max_probe_size)); };
  if (text.size() > max_probe_size || std::ranges::any_of(text, [](char c) { return c <= ' ' || c > '~'; }))
    return invalid();
  ProbeTarget target;
  target.uses_tls = text.starts_with("https://");
  const bool is_http = target.uses_tls || text.starts_with("http://");
  if (!is_http && (!text.starts_with("tcp:") || text.find_first_of("/?#") != std::string_view::npos)) return invalid();
  const auto url = split_url(is_http ? text : text.substr(text.find(':') + 1));
  const auto host = url.host;
  std::uint64_t port = 0;
  if (is_http) {
    const auto path = url.rest.substr(0, url.rest.find('#'));
    port = target.uses_tls ? 443 : 80;
    target.path = fmt::format("{}{}", path.starts_with('/') ? "" : "/", path);
    target.http_request =
        fmt::format("GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: relevo-drill\r\nConnection: close\r\n\r\n", target.path,
                    url.authority);
  }
  if (url.port) port = parse_uint(*url.port).value_or(0);
  const bool is_name = to_lower(host).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_") == std::string::npos;
  if (url.authority.starts_with('[') ? !parse_ip(host) : !is_name) return invalid();
  if (host.empty() || port == 0 || port > UINT16_MAX) return invalid();
  target.host = host;
  target.port = static_cast<std::uint16_t>(port);
  return target;
}

}  // namespace relevo::health
