// Lets a command of a command table accept an address wherever its declaration has the placeholder RESOURCE.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/cib/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::cib_admin {

/// Replaces the addresses of resources with their IDs, in the operands and options that name a resource.
/// `syntaxes` are the declared arguments of the forms of the command. Errors: invalid, for an ambiguous address.
Status resolve_resource_addresses(const std::vector<std::string>& syntaxes, Arguments& arguments);

}  // namespace relevo::cli::cib_admin
