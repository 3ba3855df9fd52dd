// Detects a change of the CIB that makes a takeover check or a health check run a new command as root.
#pragma once

#include <string_view>

#include <pugixml.hpp>

namespace relevo::cib::acl {

/// Returns whether `after` has a pair with this name, or a reference to one, that `before` does not have in
/// the same place. Both are `cib` elements.
[[nodiscard]] bool sets_check_command(const pugi::xml_node& before, const pugi::xml_node& after, std::string_view name);

}  // namespace relevo::cib::acl
