// Checks a virtual IP before it is configured. Starting an address that is already in use would disconnect the host
// that has it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"
#include "common/base/address.hpp"

namespace relevo::cli::verbs {

/// A requested virtual IP. The agent chooses the interface and the prefix length if they are not set.
struct AddressWish {
  Address ip;
  std::string interface;
  std::optional<std::uint8_t> prefix;
};

/// The result of probing the local network for an address. Each non-empty field is a reason not to use the address.
struct AddressFacts {
  std::string owner{};        ///< the node or host that has the address: `node n2 itself (ring0_addr)`
  std::string no_place{};     ///< why no interface matches the address
  std::string reserved{};     ///< why no host can use it: `the broadcast address of the network 172.31.0.0/16`
  std::string answered_by{};  ///< the MAC address of a neighbor that replied for the address
};

/// Probes the local network for an address. The function is empty if no network applies, as for a CIB file.
using LookAround = std::function<AddressFacts(const AddressWish&)>;

/// Returns whether `parameter` holds a virtual IP. That is true for `ip` of ocf:heartbeat:IPaddr2 and IPaddr.
[[nodiscard]] bool is_virtual_address(const Agent& agent, std::string_view parameter);

/// Checks the virtual IP in `parameters`, if there is one. Adds a forceable error to `change` if the address is
/// malformed, belongs to a resource other than `resource`, or fails the network probe `look`.
void check_address(const Asked& asked, const std::string& resource, const Agent& agent, const Pairs& parameters,
                   const LookAround& look, Change& change);

}  // namespace relevo::cli::verbs
