// The file that stores the verdicts on fence devices (rule P10 in docs/internals/safety.md).
#pragma once

#include <string_view>

namespace relevo::model {

/// The file has the path of the CIB, with this suffix.
inline constexpr std::string_view fence_devices_suffix = ".fence-devices";

}  // namespace relevo::model
