// The private attributes of the target of a live migration.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/cib/attributes/private.hpp"

namespace relevo::attributes {

/// Returns the name of the attribute that marks the target of the resource's migration. Its value is the name of the
/// source.
[[nodiscard]] inline std::string arrival_attribute(std::string_view resource) {
  return private_name("arriving-" + std::string(resource));
}

/// Returns the name of the attribute that marks a node whose disk does not take the record of a migration.
[[nodiscard]] inline std::string unrecorded_arrival_attribute() { return private_name("cannot-record-migration"); }

}  // namespace relevo::attributes
