// Private node attributes (`attrd_updater --private`): all nodes can read them, but they are not in the CIB that
// clients see and they cause no plan.
//
// A replica stores one as a transient attribute with a reserved prefix. It is therefore replicated, restored and
// dropped like any transient attribute, and a node of an earlier release keeps the same state without knowing it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::attributes {

/// A private attribute, under the name that the agent gave it.
struct PrivateAttribute {
  std::string node, name, value;
};

/// Returns the name of the transient attribute that stores a private attribute.
[[nodiscard]] std::string private_name(std::string_view name);
/// Returns whether a transient attribute with this name stores a private attribute.
[[nodiscard]] bool is_private_name(std::string_view stored_name);
/// Returns whether any node has a transient attribute with this name.
[[nodiscard]] bool any_node_has(const cib::Document& cib, std::string_view stored_name);
/// Returns whether any node has a private attribute.
[[nodiscard]] bool has_private(const cib::Document& cib);
/// Removes the private attributes from the document and returns them.
[[nodiscard]] std::vector<PrivateAttribute> take_private(cib::Document& cib);

}  // namespace relevo::attributes
