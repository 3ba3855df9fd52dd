// Limits the number of hosts that a background task contacts at once.
//
// Each request needs a TLS handshake. If every host contacted every other host, the total cost would grow with the
// square of the cluster size. Each host passes on what it has learned, so a few partners are enough.
#pragma once

#include <sodium.h>

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace relevo::cli::hostd {

/// In a cluster of up to five nodes, each host contacts all others.
inline constexpr std::size_t max_fan_out = 4;

/// Returns at most `max_fan_out` of the hosts. The choice is random, so repeated calls eventually return each host.
template <class Host>
[[nodiscard]] std::vector<Host> limit_fan_out(std::vector<Host> hosts) {
  if (hosts.size() <= max_fan_out) return hosts;
  for (std::size_t i = 0; i < max_fan_out; ++i)
    std::swap(hosts[i], hosts[i + randombytes_uniform(static_cast<std::uint32_t>(hosts.size() - i))]);
  hosts.resize(max_fan_out);
  return hosts;
}

}  // namespace relevo::cli::hostd
