// Parses the URL of a health check, and the value of `relevo drill --probe`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::health {

/// The size limit of a probe, in bytes.
inline constexpr std::size_t max_probe_size = 1024;

/// The service that a probe tests.
struct ProbeTarget {
  std::string host;
  std::uint16_t port = 0;
  bool uses_tls = false;
  std::string http_request;  ///< empty if an accepted connection is a success
  std::string path;          ///< the path and the query of that request
};

/// Parses `tcp:HOST:PORT`, or an http or https URL. An IPv6 address is in brackets. Errors: invalid.
Result<ProbeTarget> parse_probe_target(std::string_view text);

}  // namespace relevo::health
