// Limits on rules, shared by the rule parsers, the check of a configuration change and the scheduler.
#pragma once

#include <cstddef>

namespace relevo::model {

/// Levels of rules inside rules, or of parentheses in a rule on the command line.
inline constexpr std::size_t max_rule_depth = 32;
/// Expressions and nested rules in one rule. A rule that is included by `id-ref` counts each time it is included.
inline constexpr std::size_t max_rule_elements = 1000;

}  // namespace relevo::model
