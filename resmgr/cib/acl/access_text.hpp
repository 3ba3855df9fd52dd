// Prints a CIB with the access rights of a user, as `cibadmin --show-access` does.
#pragma once

#include <cstdint>
#include <string>

#include "resmgr/cib/acl/policy.hpp"

namespace relevo::cib::acl {

/// How the access rights are marked.
enum class Notation : std::uint8_t { text, color, xml_namespace };

/// Returns the XML of an element and its descendants, with a mark wherever the access right is set.
[[nodiscard]] std::string access_text(const pugi::xml_node& element, const AccessMap& selected, Notation notation);

}  // namespace relevo::cib::acl
