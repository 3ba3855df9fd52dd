// Edits resource defaults (rsc_defaults) and operation defaults (op_defaults).
// Each section holds sets of meta attributes. A rule can limit a set to some resources, operations or times.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// Selects rsc_defaults or op_defaults.
enum class DefaultsOf { resources, operations };

/// The requested settings of a new set. An empty `id` is generated.
struct DefaultsSet {
  std::string id{}, score{};
  Pairs values{};
  std::vector<std::string> rule{};  ///< the rule as arguments, such as `resource ocf::Dummy and op monitor`
};

/// Updates the only set, or creates the first one. Fails if there are several sets. An empty value removes a default.
[[nodiscard]] Change update_defaults(const Asked& asked, DefaultsOf whose, const Pairs& values);
/// Adds a set.
[[nodiscard]] Change create_defaults(const Asked& asked, DefaultsOf whose, const DefaultsSet& wanted);
/// Updates the set with this ID. An empty value removes a default.
[[nodiscard]] Change update_defaults_set(const Asked& asked, DefaultsOf whose, const std::string& id,
                                         const Pairs& values);
/// Deletes the sets with these IDs.
[[nodiscard]] Change remove_defaults(const Asked& asked, DefaultsOf whose, const std::vector<std::string>& ids);

}  // namespace relevo::cli::verbs
