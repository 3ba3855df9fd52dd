// Parses the pcs rule syntax, such as `#uname eq n1 or date gt 2026-01-01`, into rule elements.
// Rules are evaluated elsewhere (resmgr/rules).
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/constraint_checks.hpp"

namespace relevo::edit {

/// The expressions that a rule may contain in addition to dates. Location constraints test node attributes.
/// Resource defaults test the agent. Operation defaults test all of these, and the operation.
enum class RuleContext { nodes, resources, operations };

/// A requested rule. `expression` holds one argument for each word, or the whole rule as one argument.
struct RuleSpec {
  std::string id;   ///< empty: derived from the parent's ID
  Options options;  ///< score, score-attribute, role
  std::vector<std::string> expression;
  RuleContext context = RuleContext::nodes;
  /// Write the XML of pcs 0.12: every rule has boolean-op, and unused scores are omitted if the schema allows that.
  /// This is implied for a rule or a schema that pcs 0.11 does not support.
  bool as_pcs_0_12 = false;
};

/// The limit on the length of a rule on the command line.
inline constexpr std::size_t max_rule_bytes = 1'000'000;

/// Parses the rule and appends it to `parent`, an element of the draft. A syntax error is added to `change`.
/// `and` and `or` have equal precedence and group from left to right. Parentheses need no surrounding spaces.
void append_rule(const Draft& draft, EditResult& change, pugi::xml_node parent, const RuleSpec& spec);

}  // namespace relevo::edit
