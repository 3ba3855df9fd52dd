// What happens to the administrator's configuration when a service deletes an element or moves its units to another
// one. It is carried over, which `result.info` reports, or it is named in `result.warnings`.
#pragma once

#include "cli/plans/service/configuration.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::service {

/// Returns whether the constraint was not written by the service.
[[nodiscard]] bool is_foreign(const Service& service, const pugi::xml_node& constraint);

/// Deletes an element with all references to it and to its descendants. Names those that are the administrator's.
void delete_element(edit::Draft& draft, const Service& service, pugi::xml_node element, edit::EditResult& result);
/// Deletes a group or a clone that has no primitives left, and also names the administrator's settings on it.
void delete_collection(edit::Draft& draft, const Service& service, pugi::xml_node collection, edit::EditResult& result);

/// The move of the units from a group to a clone, or back.
struct UnitMove {
  pugi::xml_node from, to;  ///< top-level resources of the draft
  const Names& unit_ids;
  const Names& address_ids;
  LocalTime now;
};

/// Makes the constraints, tags, ACL permissions and meta attributes of `move.from` apply to the units again.
/// If `move.from` is empty, the caller must then delete it. Otherwise it keeps all that its members still need.
void carry_over(edit::Draft& draft, const Service& service, const UnitMove& move, edit::EditResult& result);

}  // namespace relevo::cli::service
