// Finds, renames and removes references to resources in constraints, resource sets, tags and fencing levels.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit {

using Ids = std::set<std::string>;

/// Removes the references to `ids` from constraints, tags, ACLs and fencing levels. Reports them in `change.info`.
/// A constraint that refers to an ID directly is deleted. Resource sets and fencing levels lose only that ID.
/// Sets, constraints, tags and levels that become empty are deleted, together with the references to them.
void remove_references(Draft& draft, const Ids& ids, EditResult& change);
/// Replaces `from` by `to` in constraints. As in pcs, resource sets are not changed.
void rename_in_constraints(Draft& draft, const std::string& from, const std::string& to);
/// Returns whether an attribute of the constraint refers to one of `ids`. Resource sets are not searched.
[[nodiscard]] bool refers_to_any(const pugi::xml_node& constraint, const Ids& ids);
/// Returns the IDs of the constraints that refer to one of `ids`, directly or in a resource set.
[[nodiscard]] std::vector<std::string> constraints_of(const cib::Document& document, const Ids& ids);

}  // namespace relevo::edit
