// Edits tags. A tag is a name for a list of resources.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/change.hpp"

namespace relevo::cli::verbs {

[[nodiscard]] Change create_tag(const Asked& asked, const std::string& id, const std::vector<std::string>& members);
/// Deletes tags. It is an error if a constraint refers to one of them.
[[nodiscard]] Change remove_tags(const Asked& asked, const std::vector<std::string>& ids);

/// The requested changes to the members of a tag.
struct TagWish {
  std::vector<std::string> add, remove;
  std::string before, after;  ///< the member before or after which `add` is inserted
};
/// Adds and removes members. If a position is given, an existing member in `add` moves there.
/// It is an error to remove all members.
[[nodiscard]] Change update_tag(const Asked& asked, const std::string& id, const TagWish& wish);

}  // namespace relevo::cli::verbs
