// A message has one line for each lease: the resource, the address, its interface and creation time, and the end in ms.
#include "common/net/guarded_lease.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/base/time.hpp"

namespace relevo::net {

std::string encode_guarded_leases(const std::vector<GuardedLease>& leases) {
  std::string message;
  for (const auto& lease : leases)
    message += fmt::format("{} {} {} {} {}\n", lease.resource, ip_text(lease.ip), lease.interface, lease.created,
                           to_ms(lease.end.time_since_epoch()));
  return message;
}

std::vector<GuardedLease> decode_guarded_leases(std::string_view message) {
  std::vector<GuardedLease> leases;
  for (const auto& line : split(message, '\n')) {
    const auto parts = words(line);
    if (parts.size() != 5) continue;
    const auto ip = parse_ip(parts[1]);
    const auto interface = parse_uint(parts[2]), created = parse_uint(parts[3]), end = parse_uint(parts[4]);
    if (ip && interface && created && end)
      leases.push_back({parts[0], *ip, static_cast<int>(*interface), static_cast<std::uint32_t>(*created),
                        std::chrono::steady_clock::time_point(std::chrono::milliseconds(*end))});
  }
  return leases;
}

}  // namespace relevo::net
