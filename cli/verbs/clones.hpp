// Creates and removes clones, including promotable clones.
#pragma once

#include <string>

#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/draft.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// The requested settings of a new clone.
struct CloneSpec {
  std::string id{};  ///< empty: use RESOURCE-clone
  Pairs options{};   ///< meta attributes, including promotable=true
};

/// Moves `resource`, an element of the draft, into a new clone. If this adds an error to `change`, discard the draft.
void wrap_in_clone(Draft& draft, const Asked& asked, pugi::xml_node resource, const CloneSpec& clone,
                   const AskAgent& ask, Change& change);

/// Clones a primitive or group. A group member is first taken out of its group.
/// Constraints that referred to the resource then refer to the clone, except in resource sets.
[[nodiscard]] Change make_clone(const Asked& asked, const std::string& resource, const CloneSpec& clone,
                                const AskAgent& ask);
/// Removes a clone and the constraints that refer to it, and keeps the primitive or group inside.
/// `id` is the ID of the clone or of any resource in it.
[[nodiscard]] Change unclone(const Asked& asked, const std::string& id);

}  // namespace relevo::cli::verbs
