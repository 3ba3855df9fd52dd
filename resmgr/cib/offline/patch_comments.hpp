// Converts between the patches of Pacemaker, whose positions count XML comments, and those of patch.hpp.
// Relevo stores no comments, so the positions in patch.hpp count only elements.
#pragma once

#include <memory>
#include <string_view>

#include <pugixml.hpp>

#include "common/base/result.hpp"

namespace relevo::cib::offline {

/// Parses XML like xml::parse(), but keeps the comments.
Result<std::unique_ptr<pugi::xml_document>> parse_with_comments(std::string_view text);

/// Removes all comments below `node`.
void remove_comments(pugi::xml_node node);

/// Returns whether the patch shows that its positions count comments.
/// That is the case if it creates or deletes a comment, or has a digest, which only Pacemaker writes.
[[nodiscard]] bool counts_comments(const pugi::xml_node& patch);

/// Removes the changes of comments from the patch, and makes its positions count only elements.
/// `original` is the root of the document that the patch applies to, with its comments. Invalid changes are kept.
void convert_to_element_positions(pugi::xml_node patch, const pugi::xml_node& original);

/// Adds a deletion for each comment of `original` that would shift a position in a patch from difference().
/// The patch then gives the same order of elements whether or not its reader counts comments.
void add_comment_deletions(pugi::xml_node patch, const pugi::xml_node& original);

}  // namespace relevo::cib::offline
