// Removes the references to what a guided command deletes, and names each of them in a warning. The command first
// deletes the constraints that it has written itself, so the remaining references are the administrator's.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/references.hpp"

namespace relevo::edit {

/// Returns the ACL permissions whose XPath has one of the IDs in quotes.
[[nodiscard]] std::vector<pugi::xml_node> permissions_with_xpath_to(const cib::Document& document, const Ids& ids);

/// Removes the references to `ids`, which belong to the element `deleted` or are inside it. Returns the warnings.
[[nodiscard]] std::vector<UserMessage> remove_lost_references(Draft& draft, const Ids& ids, const std::string& deleted);

/// Does the same for everything that the draft has deleted from the resources. The CIB would refuse such a reference.
[[nodiscard]] std::vector<UserMessage> remove_lost_references(Draft& draft);

}  // namespace relevo::edit
