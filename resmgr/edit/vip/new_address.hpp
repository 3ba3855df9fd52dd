// The resource of a new virtual IP, as `relevo vip add` and `relevo service add` create it.
#pragma once

#include <string>

#include "common/base/result.hpp"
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

/// Returns the settings of the IPaddr2 resource for the address.
[[nodiscard]] NewResource new_address(const AddressArgument& address, QuorumNeed need);

}  // namespace relevo::edit::vip
