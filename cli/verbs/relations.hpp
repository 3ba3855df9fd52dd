// Creates colocation, ordering and ticket constraints, with or without resource sets.
// Also declares the removal of constraints of all types, which relations_end.cpp implements.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/constraint_parts.hpp"

namespace relevo::cli::verbs {

/// One side of a constraint. `as` is the role (colocation, ticket) or the action (ordering); empty means the default.
struct Party {
  std::string id, as;
};

/// Colocates `first`, the dependent resource, with `second`, the primary. An empty score means INFINITY.
[[nodiscard]] Change colocate(const Asked& asked, const Party& first, const Party& second, const std::string& score,
                              const Options& options);
/// Orders the action of `second` after the action of `first`. The default action is start.
[[nodiscard]] Change put_in_order(const Asked& asked, const Party& first, const Party& second, const Options& options);
/// Creates a ticket constraint, which makes the resource depend on the ticket.
[[nodiscard]] Change bind_to_ticket(const Asked& asked, const std::string& ticket, const Party& party,
                                    const Options& options);

/// The members and options of one resource_set.
struct ResourceSet {
  std::vector<std::string> resources;
  Options options;
};
/// The type of a constraint with resource sets.
enum class SetKind { colocation, order, ticket };
/// Creates a constraint with resource sets. `options` apply to the constraint (`setoptions` in pcs).
[[nodiscard]] Change relate_sets(const Asked& asked, SetKind kind, const std::vector<ResourceSet>& sets,
                                 const Options& options);

/// Deletes constraints and location rules by ID. Deleting the last rule of a constraint deletes the constraint.
[[nodiscard]] Change remove_constraints(const Asked& asked, const std::vector<std::string>& ids);
/// Like remove_constraints(), but accepts only the IDs of rules.
[[nodiscard]] Change remove_rules(const Asked& asked, const std::vector<std::string>& ids);
/// Deletes all colocations between the two resources, in either direction. Resource sets are not searched.
[[nodiscard]] Change remove_colocation(const Asked& asked, const std::string& one, const std::string& other);
/// Deletes the ordering constraints that refer to any of the resources. A resource set loses only that resource.
[[nodiscard]] Change remove_orders(const Asked& asked, const std::vector<std::string>& resources);
/// Deletes the resource's constraints for this ticket. A resource set loses only that resource.
[[nodiscard]] Change remove_ticket(const Asked& asked, const std::string& ticket, const std::string& resource);

/// Returns the IDs of the constraints that refer to the resource: first directly, then in sets. Each part is sorted.
[[nodiscard]] std::vector<std::string> constraints_naming(const cib::Document& document, const std::string& resource);

}  // namespace relevo::cli::verbs
