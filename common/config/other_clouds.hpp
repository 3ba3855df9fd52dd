// The providers for which Relevo has no settings. They route addresses, but some offer a network on which ARP works.
// A new virtual IP therefore gets a warning there, and nothing else depends on the provider.
#pragma once

#include "common/config/cloud.hpp"

namespace relevo::config {

/// Returns the provider of a host that detect_cloud() does not recognize, or null.
[[nodiscard]] const Cloud* detect_other_cloud(const std::function<std::string(std::string_view file)>& read_dmi);

/// Returns whether the provider is a result of detect_other_cloud().
[[nodiscard]] inline bool is_other_cloud(const Cloud& cloud) { return cloud.name.empty(); }

}  // namespace relevo::config
