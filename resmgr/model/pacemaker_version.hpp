// The Pacemaker version that this release is compatible with. feature_set.hpp has the corresponding feature set.
#pragma once

namespace relevo::model {

/// The Pacemaker version whose options, formats and terms Relevo follows. Alert agents receive it as their version.
inline constexpr const char* pacemaker_version = "2.1.5";

}  // namespace relevo::model
