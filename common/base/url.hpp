// Splits a URL into its parts. It validates nothing.
#pragma once

#include <optional>
#include <string_view>

namespace relevo {

/// The parts of a URL. They refer to its text.
struct UrlParts {
  std::string_view authority;            ///< the host with its brackets and its port
  std::string_view host;                 ///< without the brackets of an IPv6 address
  std::optional<std::string_view> port;  ///< what follows the colon after the host
  std::string_view rest;                 ///< the path, the query and the fragment
};

/// Splits `SCHEME://HOST:PORT/PATH`. The scheme, the port and the path are optional.
[[nodiscard]] constexpr UrlParts split_url(std::string_view url) {
  if (const auto end = url.find("://"); end != std::string_view::npos) url.remove_prefix(end + 3);
  const auto authority = url.substr(0, url.find_first_of("/?#"));
  UrlParts parts{authority, authority, std::nullopt, url.substr(authority.size())};
  if (const auto colon = authority.rfind(':'); colon != std::string_view::npos && !authority.ends_with(']')) {
    parts.host = authority.substr(0, colon);
    parts.port = authority.substr(colon + 1);
  }
  if (parts.host.starts_with('[') && parts.host.ends_with(']'))
    parts.host = parts.host.substr(1, parts.host.size() - 2);
  return parts;
}

}  // namespace relevo
