// Tests whether an IP address belongs to a network.
#pragma once

#include <algorithm>

#include "common/base/address.hpp"

namespace relevo {

/// Returns whether both addresses have the same family, and the same first `prefix` bits.
[[nodiscard]] inline bool is_in_subnet(const Address& address, const Address& network, std::uint8_t prefix) {
  if (address.family != network.family) return false;
  const std::size_t bits = std::min<std::size_t>(prefix, address.family == Address::Family::v4 ? 32 : 128);
  for (std::size_t i = 0; 8 * i < bits; ++i) {
    const auto mask = 0xff00U >> std::min<std::size_t>(bits - 8 * i, 8);
    if ((address.bytes.at(i) & mask) != (network.bytes.at(i) & mask)) return false;
  }
  return true;
}

}  // namespace relevo
