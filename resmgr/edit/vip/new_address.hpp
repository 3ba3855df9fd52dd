// Builds the resource of a virtual IP for every front end, and applies the rules for subnets and clouds.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"

namespace relevo::edit::vip {

/// An address from the command line.
struct AddressArgument {
  Address ip;
  std::string text;    ///< the address as it was typed, without the prefix length
  std::string prefix;  ///< the prefix length, or empty
};
/// Parses `ADDRESS` or `ADDRESS/PREFIX`. Errors: invalid.
Result<AddressArgument> parse_address_argument(const std::string& input);
/// Returns the default ID of the address's resource.
[[nodiscard]] std::string address_id(const AddressArgument& address);
/// Returns the prefix length of a single address, which is 32 or 128.
[[nodiscard]] std::string host_prefix(const Address& ip);

/// The settings that the administrator has chosen for an address.
struct AddressSettings {
  AddressArgument address;
  QuorumNeed quorum = QuorumNeed::from_three_nodes;
  std::string nic{};
  std::string via{};         ///< empty if no method was chosen
  Pairs other_parameters{};  ///< further parameters of IPaddr2
};

/// What a host knows about one address. It has no default, so that no front end can skip the rules.
struct HostFacts {
  HostFacts(const config::Cloud* host_cloud, bool is_in_subnet) : cloud(host_cloud), has_subnet(is_in_subnet) {}
  explicit HostFacts(const AddressProbeResult& probe) : HostFacts(probe.cloud, probe.interface_error.empty()) {}

  const config::Cloud* cloud;  ///< null outside a cloud
  bool has_subnet;             ///< the chosen interface, or else any interface, has a subnet with the address
};
/// Reads the facts of a host for an address and an optional interface. It sends no packet.
using HostFactsReader = std::function<HostFacts(const Address& ip, const std::string& nic)>;

/// When an address is refused because ARP may not move it. The other cases cause a warning.
enum class Refusal : std::uint8_t {
  in_cloud_or_outside_subnets,  ///< for a front end that has no way to choose a method
  in_cloud,
  never,  ///< for a file that describes addresses which may already be in use
};

/// The resource of an address, and the warnings that the front end must show.
struct NewAddress {
  NewResource resource;
  std::vector<UserMessage> warnings;
};

/// Returns the IPaddr2 resource for the address. Errors: invalid.
Result<NewAddress> new_address(const AddressSettings& settings, const HostFacts& host, Refusal refusal);

}  // namespace relevo::edit::vip
