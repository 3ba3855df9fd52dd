// The `crm_feature_set` that this release writes to the CIB and passes to agents.
#pragma once

namespace relevo::model {

/// The feature set that Relevo reports for its compatibility with the formats of Pacemaker 2.1.5.
inline constexpr const char* feature_set = "3.16.1";

}  // namespace relevo::model
