// `pcs resource update`, `op`, `meta` and `utilization`, which change the settings of an existing resource.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE [NAME=VALUE]... [op ACTION NAME=VALUE...]... [meta NAME=VALUE...]
Status resource_update(Arguments arguments);
/// Arguments: RESOURCE ACTION [NAME=VALUE...]
Status resource_op_add(Arguments arguments);
/// Arguments: RESOURCE ACTION [NAME=VALUE...] | OPERATION_ID
Status resource_op_remove(Arguments arguments);
/// Arguments: RESOURCE NAME=VALUE...
Status resource_meta(Arguments arguments);
/// Arguments: [RESOURCE [NAME=VALUE]...]. Without values, prints the utilization.
Status resource_utilization(Arguments arguments);

}  // namespace relevo::cli::pcs
