// The change to the configuration that adds a service.
//
// The group NAME-service has, in this order, the address, the file system, the unit and the health check. The address
// is first, so that it keeps running when it joins the group. The check is last, so that a check that fails on all
// nodes stops nothing else. There are two variations:
//
// - A unit that runs everywhere is a clone outside the group. The address is colocated with that clone.
// - An address that already belongs to a group or to a keepalived import stays where it is. The group is colocated with
//   it, and starts after it.
#pragma once

#include "cli/service/request.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/agent.hpp"

namespace relevo::cli::service {

/// Validates the request against the configuration, and returns the operations that add the service.
/// There are no operations and no errors if the same service exists. `probe` checks an address that must be created.
[[nodiscard]] edit::EditResult add_service(const cib::Document& document, const Request& request,
                                           const edit::MetadataLoader& load_metadata,
                                           const edit::AddressProbe& probe = {});

}  // namespace relevo::cli::service
