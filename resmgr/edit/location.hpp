// Creates location constraints and their rules.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/rule_parser.hpp"

namespace relevo::edit {

/// The resources to which a location constraint applies.
struct LocationTarget {
  std::string name;
  bool is_pattern = false;  ///< `name` is a regular expression for resource IDs (rsc-pattern)
};

/// A node and its score.
struct Preference {
  std::string node, score;  ///< the score as text; the caller supplies the default, INFINITY
};

/// Creates one constraint for each node. `avoids` negates the scores.
/// A new constraint replaces the existing ones for the same resource and node.
[[nodiscard]] EditResult prefer(const EditContext& context, const LocationTarget& target,
                                const std::vector<Preference>& preferences, bool avoids);
/// Creates a constraint with the given ID. It replaces the location constraint with that ID, and those for the same
/// resource, node and role. The option `role` requires --force.
[[nodiscard]] EditResult add_location(const EditContext& context, const std::string& id, const LocationTarget& target,
                                      const Preference& preference, const Options& options);
/// Creates a constraint with a rule. `options` may contain constraint-id and resource-discovery.
/// An existing constraint with the same resource and rule is a forceable error.
[[nodiscard]] EditResult add_location_rule(const EditContext& context, const LocationTarget& target,
                                           const Options& options, const RuleSpec& rule);
/// Adds a rule to an existing location constraint, and removes the constraint's node and score.
[[nodiscard]] EditResult add_rule(const EditContext& context, const std::string& constraint, const RuleSpec& rule);

}  // namespace relevo::edit
