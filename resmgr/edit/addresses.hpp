// Checks a virtual IP before it is configured. Starting an address that is already in use would disconnect the host
// that has it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/base/address.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::config {
struct Cloud;
}  // namespace relevo::config

namespace relevo::edit {

/// A requested virtual IP. The agent chooses the interface and the prefix length if they are not set.
struct AddressRequest {
  Address ip;
  std::string interface;
  std::optional<std::uint8_t> prefix;
};

/// The result of probing the local network for an address. Each non-empty text is a reason not to use the address.
struct AddressProbeResult {
  UserMessage owner{};            ///< the node or host that has the address: `node n2 itself (ring0_addr)`
  UserMessage interface_error{};  ///< why no interface matches the address
  UserMessage reserved{};         ///< why no host can use it: `the broadcast address of the network 172.31.0.0/16`
  std::string responder_mac{};    ///< the MAC address of a neighbor that replied for the address
  const config::Cloud* cloud = nullptr;  ///< the cloud provider of the probing host
};

/// Probes the local network for an address. The function is empty if no network applies, as for a CIB file.
using AddressProbe = std::function<AddressProbeResult(const AddressRequest&)>;

/// Returns whether `parameter` holds a virtual IP. That is true for `ip` of ocf:heartbeat:IPaddr2 and IPaddr.
[[nodiscard]] bool is_virtual_address(const Agent& agent, std::string_view parameter);

/// Checks the virtual IP in `parameters`, if there is one. Adds a forceable error to `change` if the address is
/// malformed, belongs to a resource other than `resource`, or fails the network probe `inspect`.
void check_address(const EditContext& context, const std::string& resource, const Agent& agent, const Pairs& parameters,
                   const AddressProbe& inspect, EditResult& change);

}  // namespace relevo::edit
