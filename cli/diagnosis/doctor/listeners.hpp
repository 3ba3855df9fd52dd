// Lists the listening sockets of this host, with the resources that own them.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::doctor {

/// Returns nothing if no resource can have a port, or if the list is not complete by the deadline.
[[nodiscard]] std::optional<takeover::Listeners> find_listeners(
    const std::vector<relevo::doctor::ResourceCheck>& resources, const std::set<std::string>& virtual_addresses,
    Clock::time_point deadline);

}  // namespace relevo::cli::doctor
