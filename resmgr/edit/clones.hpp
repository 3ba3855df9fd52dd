// Creates and removes clones, including promotable clones.
#pragma once

#include <string>

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// The requested settings of a new clone.
struct CloneSpec {
  std::string id{};  ///< empty: use RESOURCE-clone
  Pairs options{};   ///< meta attributes, including promotable=true
};

/// Checks that the agents in `resource` support the options `promotable` and `globally-unique`, if these are true.
void check_clone_options(const EditContext& context, const pugi::xml_node& resource, const Pairs& options,
                         const MetadataLoader& load_metadata, EditResult& change);

/// Moves `resource`, an element of the draft, into a new clone. If this adds an error to `change`, discard the draft.
void wrap_in_clone(Draft& draft, const EditContext& context, pugi::xml_node resource, const CloneSpec& clone,
                   const MetadataLoader& load_metadata, EditResult& change);

/// Clones a primitive or group. A group member is first taken out of its group.
/// Constraints that referred to the resource then refer to the clone, except in resource sets.
[[nodiscard]] EditResult make_clone(const EditContext& context, const std::string& resource, const CloneSpec& clone,
                                    const MetadataLoader& load_metadata);
/// Removes a clone and the constraints that refer to it, and keeps the primitive or group inside.
/// `id` is the ID of the clone or of its child. If it names a member of a cloned group, only that member is
/// taken out of the clone.
[[nodiscard]] EditResult unclone(const EditContext& context, const std::string& id);

}  // namespace relevo::edit
