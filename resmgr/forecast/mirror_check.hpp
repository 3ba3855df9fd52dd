// Refuses a planned action that would stop or endanger the only current copy of a mirror.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::forecast {

/// Selects the mirrors that a check protects.
enum class MirrorScope : bool { of_services, all };

/// Fails if one of the nodes has the only current copy of a mirror.
Status check_mirrors_without(const cib::Document& document, LocalTime now, const std::vector<std::string>& nodes,
                             MirrorScope scope = MirrorScope::of_services);

/// Fails if the change would stop the only current copy of a service's mirror, or would allow the promotion of the
/// other one. It also fails if the change deletes a mirror that still runs. One that disables the mirror passes.
Status check_mirrors_after(const cib::Document& document, const Conditions& conditions,
                           const std::vector<cib::Operation>& operations);

/// Fails if the cluster cannot get another node, because a service's mirror already has its two.
Status check_room_for_node(const cib::Document& document, LocalTime now, std::size_t nodes_afterward);

/// Returns whether the configuration has a mirror of a service. It is fast enough for each change.
[[nodiscard]] bool has_service_mirror(const cib::Document& document);

}  // namespace relevo::forecast
