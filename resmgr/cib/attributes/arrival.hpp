// The private attribute that records a live migration on its target. Its value is the name of the source.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/cib/attributes/private.hpp"

namespace relevo::attributes {

/// Returns the name of the attribute that marks the target of the resource's migration.
[[nodiscard]] inline std::string arrival_attribute(std::string_view resource) {
  return private_name("arriving-" + std::string(resource));
}

}  // namespace relevo::attributes
