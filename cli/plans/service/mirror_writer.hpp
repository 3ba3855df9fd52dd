// The configuration of a service's mirror: a promotable clone of ocf:linbit:drbd, which the service's group follows.
// While the data is copied, the units instead have a set of meta attributes that stops them.
#pragma once

#include <string>

#include "cli/plans/service/configuration.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::cli::service {

/// Returns the meta attributes that the agent requires of its clone.
[[nodiscard]] edit::Pairs mirror_clone_meta();
/// Creates the clone and its constraints with the group. Returns the IDs of the constraints.
Names write_mirror_clone(edit::Draft& draft, const Definition& wanted, const std::string& group_id);
/// Returns whether the constraint ties the service's group to its mirror.
[[nodiscard]] bool is_mirror_constraint(const pugi::xml_node& constraint, const Service& service);

/// Stops the units and the health checks in `copy` for a conversion.
void hold_for_conversion(const cib::Document& copy, const Service& service, const Conversion& conversion);
/// Reverses hold_for_conversion().
void end_conversion(const cib::Document& copy, const Service& service);

}  // namespace relevo::cli::service
