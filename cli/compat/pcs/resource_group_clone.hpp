// `pcs resource group`, `ungroup`, `clone`, `promotable` and `unclone`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: add GROUP RESOURCE... | remove GROUP [RESOURCE...] | list
Status resource_group(Arguments arguments);
/// Arguments: GROUP [RESOURCE...]
Status resource_ungroup(Arguments arguments);
/// Arguments: RESOURCE [CLONE] [NAME=VALUE]...
Status resource_clone(Arguments arguments, bool promotable);
/// Arguments: the ID of the clone, or of a resource in it.
Status resource_unclone(Arguments arguments);

}  // namespace relevo::cli::pcs
