// Edits the fencing topology, which defines the devices that fence a node and the order in which they are tried.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

/// The nodes to which a level applies: one node, all nodes whose names match a pattern, or all nodes on which the
/// attribute `name` has `value`.
struct FenceTarget {
  enum class Kind { node, pattern, attribute } kind = Kind::node;
  std::string name, value;
};
/// Parses `n1`, `node%n1`, `%n1`, `regexp%n.*` or `attrib%site=a`. Errors: invalid, for any other form.
Result<FenceTarget> read_fence_target(const std::string& word);

/// Adds a level. An unknown node or device is a forceable error. An identical level is an error.
/// `level` must be 1 to 9. If `id` is empty, an ID is generated.
[[nodiscard]] EditResult add_fencing_level(const EditContext& context, const std::string& level,
                                           const FenceTarget& target, const std::vector<std::string>& devices,
                                           const std::string& id = {});
/// Deletes the levels that match all given criteria. An empty `level`, a null `target` or an empty `devices` matches
/// any level. It is an error if criteria are given and no level matches.
/// A short node name is expanded, unless a level matches the name as given.
[[nodiscard]] EditResult remove_fencing_levels(const EditContext& context, const std::string& level,
                                               const FenceTarget* target, const std::vector<std::string>& devices);
/// Returns error messages for the nodes and devices that levels refer to but that are not configured.
[[nodiscard]] std::vector<UserMessage> verify_fencing_levels(const cib::Document& document);

}  // namespace relevo::edit
