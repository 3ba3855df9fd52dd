// Creates location constraints and their rules.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/constraint_parts.hpp"
#include "cli/verbs/rule_words.hpp"

namespace relevo::cli::verbs {

/// The resources to which a location constraint applies.
struct Subject {
  std::string name;
  bool is_pattern = false;  ///< `name` is a regular expression for resource IDs (rsc-pattern)
};

/// A node and its score.
struct Preference {
  std::string node, score;  ///< the score as text; the caller supplies the default, INFINITY
};

/// Creates one constraint for each node. `avoids` negates the scores.
/// A new constraint replaces the existing ones for the same resource and node.
[[nodiscard]] Change prefer(const Asked& asked, const Subject& subject, const std::vector<Preference>& preferences,
                            bool avoids);
/// Creates a constraint with the given ID. It replaces an existing location constraint with that ID.
[[nodiscard]] Change add_location(const Asked& asked, const std::string& id, const Subject& subject,
                                  const Preference& preference, const Options& options);
/// Creates a constraint with a rule. `options` may contain constraint-id and resource-discovery.
/// An existing constraint with the same resource and rule is a forceable error.
[[nodiscard]] Change add_location_rule(const Asked& asked, const Subject& subject, const Options& options,
                                       const RuleWish& rule);
/// Adds a rule to an existing location constraint, and removes the constraint's node and score.
[[nodiscard]] Change add_rule(const Asked& asked, const std::string& constraint, const RuleWish& rule);

}  // namespace relevo::cli::verbs
