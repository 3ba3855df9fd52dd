// Detects a change of the CIB that makes the takeover checks run a new command as root.
#pragma once

#include <pugixml.hpp>

namespace relevo::cib::acl {

/// Returns whether `after` has a value of relevo-check-command, or a reference to one, that `before` does not have in
/// the same place. Both are `cib` elements.
[[nodiscard]] bool sets_check_command(const pugi::xml_node& before, const pugi::xml_node& after);

}  // namespace relevo::cib::acl
