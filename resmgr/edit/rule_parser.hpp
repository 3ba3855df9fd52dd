// Parses the pcs rule syntax, such as `#uname eq n1 or date gt 2026-01-01`, into rule elements.
// Rules are evaluated elsewhere (resmgr/rules).
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/constraint_checks.hpp"

namespace relevo::edit {

/// The expressions that a rule may contain in addition to dates. Location constraints test node attributes.
/// Resource defaults test the agent. Operation defaults also test the operation: `resource ocf::Dummy and op monitor`.
enum class RuleContext { nodes, resources, operations };

/// A requested rule. `expression` holds its command-line arguments.
struct RuleSpec {
  std::string id;   ///< empty: derived from the parent's ID
  Options options;  ///< score, score-attribute, role
  std::vector<std::string> expression;
  RuleContext context = RuleContext::nodes;
};

/// Parses the rule and appends it to `parent`, an element of the draft. A syntax error is added to `change`.
/// `and` and `or` have equal precedence and group from left to right. Parentheses need no surrounding spaces.
void append_rule(const Draft& draft, EditResult& change, pugi::xml_node parent, const RuleSpec& spec);

}  // namespace relevo::edit
