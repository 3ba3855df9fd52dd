// Parses the address on which relevo-hostd serves metrics and health checks.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "common/base/address.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::hostd::protocol {

/// The port of ha_cluster_exporter, so that existing scrape configurations keep working.
inline constexpr std::uint16_t default_metrics_port = 9664;
inline constexpr std::size_t max_metrics_address_bytes = 64;

/// Parses `IP`, `IP:PORT`, `[IP]:PORT` or `:PORT`. The last form has no family, which selects all addresses.
[[nodiscard]] inline std::optional<Address> parse_metrics_address(std::string_view text) {
  if (text.size() > max_metrics_address_bytes) return std::nullopt;
  if (const auto address = parse_ip(text, default_metrics_port)) return address;
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const auto port = parse_uint(text.substr(colon + 1));
  if (!port || *port == 0 || *port > UINT16_MAX) return std::nullopt;
  auto ip = text.substr(0, colon);
  if (ip.empty()) return Address{Address::Family::none, {}, static_cast<std::uint16_t>(*port), 0};
  if (ip.starts_with('[') && ip.ends_with(']')) ip = ip.substr(1, ip.size() - 2);
  return parse_ip(ip, static_cast<std::uint16_t>(*port));
}

}  // namespace relevo::cli::hostd::protocol
