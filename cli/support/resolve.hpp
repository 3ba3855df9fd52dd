// Resolves host names for commands and for the helper of relevo-hostd.
#pragma once

#include <netdb.h>

#include <string>
#include <vector>

#include "common/io/sockaddr.hpp"

namespace relevo::cli {

/// Returns the IP addresses of a name, or none if the lookup fails. Blocks until the resolver answers.
[[nodiscard]] inline std::vector<std::string> resolve_name(const std::string& name) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_DGRAM;
  addrinfo* first = nullptr;
  if (::getaddrinfo(name.c_str(), nullptr, &hints, &first) != 0) return {};
  std::vector<std::string> addresses;
  for (const auto* one = first; one != nullptr; one = one->ai_next)
    addresses.push_back(ip_text(io::from_sockaddr(one->ai_addr)));
  ::freeaddrinfo(first);
  return addresses;
}

}  // namespace relevo::cli
