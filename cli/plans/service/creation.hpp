// The configuration that a request for a service leads to. phases.hpp has the steps that lead there.
//
// The group NAME-service has, in this order, the addresses, the file system, the units and the health checks. The
// addresses are first, so that they keep running when they join the group. The checks are last, so that a check that
// fails on all nodes stops no unit. There are two variations:
//
// - Units that run everywhere are in a clone outside the group. The addresses are colocated with that clone.
// - An address that already belongs to a group or to a keepalived import stays where it is. The group is colocated with
//   it, and starts after it.
#pragma once

#include "cli/plans/service/request.hpp"
#include "cli/plans/service/unit_set.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/agent.hpp"

namespace relevo::cli::service {

/// Validates the request against the configuration, and returns the operations that add the service or change what
/// differs. `probe` checks an address that must be created. A unit without an entry in `sets` keeps its members and
/// timeouts. Rules are evaluated at `now`. The messages name what happens to the administrator's own configuration.
[[nodiscard]] edit::EditResult add_service(const cib::Document& document, const Request& request,
                                           const edit::MetadataLoader& load_metadata,
                                           const edit::AddressProbe& probe = {}, const UnitSets& sets = {},
                                           LocalTime now = {{}, {}}, KillAdvice kill_advice = KillAdvice::unknown);

}  // namespace relevo::cli::service
