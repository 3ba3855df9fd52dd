// Lists the listening sockets of this host, with the resources that own them.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::doctor {

/// The owner of a socket that systemd has passed to a service.
///
/// systemd may listen on that port on every node. A comparison of nodes must not take that for a conflict.
enum class ActivationOwner { systemd, service };

/// Returns nothing if no resource can have a port, or if the list is not complete by the deadline.
[[nodiscard]] std::optional<takeover::Listeners> find_listeners(
    const std::vector<relevo::doctor::ResourceCheck>& resources, const std::set<std::string>& virtual_addresses,
    Clock::time_point deadline, ActivationOwner activation_owner = ActivationOwner::systemd);

}  // namespace relevo::cli::doctor
