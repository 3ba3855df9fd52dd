// Describes a resource agent, for `pcs resource describe` and `crm ra info`.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::resource_admin {

/// Prints the description, the parameters and the default operations of an agent on this host.
/// `typed` may omit the standard and the provider. With `with_deprecated`, deprecated parameters are included.
Status describe_agent(const std::string& typed, bool with_deprecated);

}  // namespace relevo::cli::resource_admin
