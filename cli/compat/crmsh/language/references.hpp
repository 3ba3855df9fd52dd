// Deletes and renames objects, and updates the objects that refer to them.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/crmsh/language/objects.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// Returns the XML attributes through which a constraint or a tag refers to resources.
[[nodiscard]] std::vector<pugi::xml_attribute> resource_references(Element object);

/// Makes the constraints on the members of a new container refer to the container.
/// A constraint that relates only members of this container is deleted.
void move_constraints_to(edit::Draft& draft, Element container, edit::EditResult& result);

/// Deletes an object, the constraints that need it, and a group or clone that it leaves empty.
/// A container keeps its members, and its constraints pass to the first one. A template takes its resources with it.
void delete_object(edit::Draft& draft, Element object, edit::EditResult& result);

/// Changes the ID of an object and all references to it. Errors: not_found, exists, invalid.
Status rename_object(edit::Draft& draft, const std::string& from, const std::string& to);

}  // namespace relevo::cli::crmsh
