// Edits the `description` attribute of configuration elements.
#pragma once

#include <string>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

/// Returns the element with this ID. Errors: not_found; invalid, if the schema allows no description for it.
Result<pugi::xml_node> find_describable_element(const cib::Document& document, const std::string& id);
/// Sets the description of an element. An empty `text` removes it.
[[nodiscard]] EditResult set_element_description(const EditContext& context, const std::string& id,
                                                 const std::string& text);

}  // namespace relevo::edit
