// Upgrades a CIB to the schema that Relevo writes, as `cibadmin --upgrade` does.
#pragma once

#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::cib::offline {

/// Returns the operations that convert the configuration, set `validate-with` and increment `admin_epoch`.
/// The result is empty if the schema is recent enough. Errors: invalid, for an unknown schema.
Result<std::vector<Operation>> upgrade_operations(const Document& document);

}  // namespace relevo::cib::offline
