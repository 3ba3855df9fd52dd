// Edits resource defaults (rsc_defaults) and operation defaults (op_defaults).
// Each section holds sets of meta attributes. A rule can limit a set to some resources, operations or times.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Selects rsc_defaults or op_defaults.
enum class DefaultsKind { resources, operations };

/// The requested settings of a new set. An empty `id` is generated.
struct DefaultsSet {
  std::string id{}, score{};
  Pairs values{};
  std::vector<std::string> rule{};  ///< the rule as arguments, such as `resource ocf::Dummy and op monitor`
  bool as_pcs_0_12 = false;         ///< see RuleSpec
};

/// Updates the only set, or creates the first one. Fails if there are several sets. An empty value removes a default.
[[nodiscard]] EditResult update_defaults(const EditContext& context, DefaultsKind kind, const Pairs& values);
/// Adds a set.
[[nodiscard]] EditResult create_defaults(const EditContext& context, DefaultsKind kind, const DefaultsSet& wanted);
/// Updates the set with this ID. An empty value removes a default.
[[nodiscard]] EditResult update_defaults_set(const EditContext& context, DefaultsKind kind, const std::string& id,
                                             const Pairs& values);
/// Deletes the sets with these IDs.
[[nodiscard]] EditResult remove_defaults(const EditContext& context, DefaultsKind kind,
                                         const std::vector<std::string>& ids);

}  // namespace relevo::edit
