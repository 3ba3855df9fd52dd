// Configures the imported routes: virtual routes, which move with the addresses, and static routes, which do not.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::cli::keepalived {

/// Creates or updates a member of `group` for each of the service's `virtual_routes`. New members are appended, so
/// they start after the addresses. Returns the resource IDs.
std::vector<std::string> add_routes(edit::Draft& draft, pugi::xml_node group, const ImportPlan& plan,
                                    const Service& service);
/// Configures a clone for each entry of `static_routes`, on the nodes whose files contain it.
/// Removes the static routes of earlier imports that are no longer in any file.
void set_static_routes(edit::Draft& draft, const ImportPlan& plan);

/// Returns a warning for each route that is not imported, because a later one has the same destination, table and
/// address family. The Route agent sets no metric, so the kernel would reject the second route.
[[nodiscard]] Findings route_conflicts(const ImportPlan& plan);

/// Describes a route, such as `10.8.0.0/16 via 172.31.0.1 on eth0`.
[[nodiscard]] UserMessage describe(const Route& route);

}  // namespace relevo::cli::keepalived
