// Transfers the edits that a user has made in a view to the whole CIB.
#pragma once

#include <pugixml.hpp>

namespace relevo::acls {

/// Applies the differences between `view` and `edited` to `whole`, and keeps everything that `view` omits.
///
/// Returns a null node after success. If an edit would delete or overwrite hidden content, returns the affected element
/// of `view` or `edited`. `whole` is then partly modified and must be discarded.
[[nodiscard]] pugi::xml_node merge_edits(pugi::xml_node whole, const pugi::xml_node& view,
                                         const pugi::xml_node& edited);

}  // namespace relevo::acls
