// Lists the cluster properties that the cluster sets itself.
#pragma once

#include <array>
#include <string_view>

namespace relevo::cib {

/// The names of these properties. They describe the running cluster, so no old configuration replaces them.
inline constexpr std::array<std::string_view, 5> maintained_properties{
    "cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh"};

/// The client name of the changes that a resource manager makes, such as the update of `have-watchdog`.
inline constexpr std::string_view resource_manager_client = "relevo-resmgrd";

}  // namespace relevo::cib
