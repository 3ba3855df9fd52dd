// The transient node attribute by which the holder of a virtual IP shows whether the provider has confirmed it.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// The resource ID follows this prefix. Any value other than the two below is the error of the last call of the hook.
inline constexpr std::string_view assignment_prefix = "relevo-assignment-";
inline constexpr std::string_view assignment_confirmed = "confirmed", assignment_pending = "pending";

/// Returns the value for a resource on a node. A node that has published nothing yet gives `assignment_pending`.
[[nodiscard]] inline std::string assignment_state(const Document& cib, const std::string& node,
                                                  const std::string& resource) {
  const auto state = cib.section("status").find_child_by_attribute("node_state", "uname", node.c_str());
  const auto name = std::string(assignment_prefix) + resource;
  const auto pair =
      state.child("transient_attributes").child("instance_attributes").find_child_by_attribute("name", name.c_str());
  return pair ? pair.attribute("value").value() : std::string(assignment_pending);
}

}  // namespace relevo::cib
