// Edits tags. A tag is a name for a list of resources.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

[[nodiscard]] EditResult create_tag(const EditContext& context, const std::string& id,
                                    const std::vector<std::string>& members);
/// Deletes tags. It is an error if a constraint refers to one of them.
[[nodiscard]] EditResult remove_tags(const EditContext& context, const std::vector<std::string>& ids);

/// The requested changes to the members of a tag.
struct TagUpdate {
  std::vector<std::string> add, remove;
  std::string before, after;  ///< the member before or after which `add` is inserted
};
/// Adds and removes members. If a position is given, an existing member in `add` moves there.
/// It is an error to remove all members.
[[nodiscard]] EditResult update_tag(const EditContext& context, const std::string& id, const TagUpdate& request);

}  // namespace relevo::edit
