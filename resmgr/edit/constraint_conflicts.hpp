// Finds constraints that duplicate each other or conflict with the structure of the resources.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

/// Adds a forceable error for each constraint in the same section that `constraint` duplicates.
/// IDs, scores, and the order of the expressions in a rule do not make two constraints different.
void check_duplicate_constraints(const EditContext& context, EditResult& change, const pugi::xml_node& constraint);
/// Adds an error if two of the resources of an ordering constraint are members of one group.
void check_order_within_group(const EditContext& context, EditResult& change,
                              const std::vector<std::string>& resources);
/// Returns the constraints of a section that pcs commands can create only with --force.
[[nodiscard]] std::set<pugi::xml_node> constraints_needing_force(const pugi::xml_node& section);

}  // namespace relevo::edit
