// Tells the controller whether resources may run in a partition without quorum, whatever no-quorum-policy says.
#pragma once

#include <set>
#include <string>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Returns whether `relevo service add` has created the primitive, and it is not the service's address.
///
/// Such a primitive ignores `requires=nothing` while fencing is enabled. It takes that value from its address, and the
/// administrator has accepted two active copies only of the address.
[[nodiscard]] bool is_service_member(const pugi::xml_node& primitive);

/// Returns the IDs of the service members whose `requires=nothing` has no effect, because fencing is enabled.
[[nodiscard]] std::set<std::string> resources_with_ignored_exemption(const Document& document);

/// Returns the IDs of the primitives that have `requires=nothing`, or `relevo-start-alone=true` where that applies.
///
/// Fence devices are omitted. A value that depends on a rule is assumed to apply. Each call reads all resources.
/// `two_node` means that no quorum device or tie breaker decides between two nodes.
[[nodiscard]] std::set<std::string> resources_exempt_from_quorum(const Document& document, bool two_node);

/// Returns whether there are exempt resources and no others, so that losing quorum stops nothing.
/// An exemption that depends on a rule does not count here, because a true result disables the guard time.
[[nodiscard]] bool are_all_exempt_from_quorum(const Document& document, bool two_node);

}  // namespace relevo::cib
