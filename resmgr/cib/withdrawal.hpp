// The private node attribute through which a resource manager reports that its watchdog prevents a clean stop.
#pragma once

#include <string_view>

namespace relevo::cib {

/// A node has this attribute while it runs only unmanaged resources and has not withdrawn its watchdog promise.
inline constexpr std::string_view needs_withdrawal_attribute = "watchdog-needs-withdrawal";

}  // namespace relevo::cib
