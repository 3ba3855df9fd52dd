// Creates colocation, ordering and ticket constraints, with or without resource sets.
// Also declares the removal of constraints of all types, which constraint_removal.cpp implements.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/constraint_checks.hpp"

namespace relevo::edit {

/// One side of a constraint. `role_or_action` is the role (colocation, ticket) or the action (ordering); empty means
/// the default.
struct ConstraintSide {
  std::string id, role_or_action;
};

/// Colocates `first`, the dependent resource, with `second`, the primary. An empty score means INFINITY.
[[nodiscard]] EditResult colocate(const EditContext& context, const ConstraintSide& first, const ConstraintSide& second,
                                  const std::string& score, const Options& options);
/// Orders the action of `second` after the action of `first`. The default action is start.
[[nodiscard]] EditResult add_ordering(const EditContext& context, const ConstraintSide& first,
                                      const ConstraintSide& second, const Options& given);
/// Creates a ticket constraint, which makes the resource depend on the ticket.
[[nodiscard]] EditResult add_ticket_constraint(const EditContext& context, const std::string& ticket,
                                               const ConstraintSide& side, const Options& options);

/// The members and options of one resource_set.
struct ResourceSet {
  std::vector<std::string> resources;
  Options options;
};
/// The type of a constraint with resource sets.
enum class SetKind { colocation, order, ticket };
/// Creates a constraint with resource sets. The `given` options apply to the constraint (`setoptions` in pcs).
[[nodiscard]] EditResult add_set_constraint(const EditContext& context, SetKind kind,
                                            const std::vector<ResourceSet>& sets, const Options& given);

/// Deletes constraints and location rules by ID. Deleting the last rule of a constraint deletes the constraint.
[[nodiscard]] EditResult remove_constraints(const EditContext& context, const std::vector<std::string>& ids);
/// Like remove_constraints(), but accepts only the IDs of rules.
[[nodiscard]] EditResult remove_rules(const EditContext& context, const std::vector<std::string>& ids);
/// Like remove_constraints(), but accepts only the IDs of location constraints.
[[nodiscard]] EditResult remove_locations(const EditContext& context, const std::vector<std::string>& ids);
/// Deletes all colocations between the two resources, in either direction. Resource sets are not searched.
[[nodiscard]] EditResult remove_colocation(const EditContext& context, const std::string& one,
                                           const std::string& other);
/// Deletes the ordering constraints that refer to any of the resources. A resource set loses only that resource.
[[nodiscard]] EditResult remove_orders(const EditContext& context, const std::vector<std::string>& resources);
/// Deletes the resource's constraints for this ticket. A resource set loses only that resource.
[[nodiscard]] EditResult remove_ticket(const EditContext& context, const std::string& ticket,
                                       const std::string& resource);

/// Returns the IDs of the constraints that refer to the resource: first directly, then in sets. Each part is sorted.
[[nodiscard]] std::vector<std::string> constraints_referring_to(const cib::Document& document,
                                                                const std::string& resource);

}  // namespace relevo::edit
