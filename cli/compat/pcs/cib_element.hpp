// `pcs cib element description` and `pcs resource description`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE [TEXT]
Status resource_description(const Arguments& arguments);

}  // namespace relevo::cli::pcs
