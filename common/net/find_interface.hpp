// On which interface an address belongs, and with which prefix: by connected routes, then by existing subnets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/net/links.hpp"

namespace relevo::net {

/// A network that this host reaches through an interface.
struct Subnet {
  Address network;
  std::uint8_t prefix = 0;
  int interface = 0;
  std::optional<std::uint32_t> metric;
};

/// The routes of the main table.
struct Routes {
  std::vector<Subnet> connected;
  std::vector<Subnet> indirect;  ///< the default routes, and the first 1,024 routes that have a gateway
};

struct Place {
  Link link;
  std::uint8_t prefix = 32;
  std::optional<std::uint32_t> metric;  ///< of the connected route, when it has one
};

/// What is given (`interface_name`, `prefix`) is taken, the rest is found.
/// Errors: not_found, saying what to give.
Result<Place> find_interface(const Address& ip, const std::string& interface_name, std::optional<std::uint8_t> prefix);

}  // namespace relevo::net
