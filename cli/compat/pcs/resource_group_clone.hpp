// `pcs resource group`, `ungroup`, `clone`, `promotable` and `unclone`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: GROUP RESOURCE...
Status resource_group_add(Arguments arguments);
/// Lists the groups and their members.
Status resource_group_list(const Arguments& arguments);
/// Arguments: GROUP [RESOURCE...]
Status resource_ungroup(Arguments arguments);
/// Runs `clone` or `promotable`. Arguments: RESOURCE [CLONE] [NAME=VALUE]...
Status resource_clone(Arguments arguments);
/// Arguments: the ID of the clone, or of a resource in it.
Status resource_unclone(Arguments arguments);

}  // namespace relevo::cli::pcs
