// Finds the resource that a user names by its IP address. Every command that accepts an address uses this file.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::edit {

/// Returns whether `word` is an IPv4 or IPv6 address, with or without a prefix length.
[[nodiscard]] bool is_address(std::string_view word);

/// Returns the ID of the resource that has the address `word`. Returns `word` itself if it is an existing ID, if it is
/// not an address, or if no resource has that address.
///
/// A virtual IP takes precedence over other resources with an `ip` parameter, such as portblock. Fence devices never
/// match. Errors: invalid, if several resources match.
Result<std::string> resolve_resource(const cib::Document& document, const std::string& word);

}  // namespace relevo::edit
