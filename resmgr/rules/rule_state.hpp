// Decides whether a rule with dates is in effect, for crm_rule and for the listings of pcs.
#pragma once

#include <pugixml.hpp>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"

namespace relevo::rules {

/// The position of a time relative to the dates of a rule.
enum class RuleState { not_yet_in_effect, in_effect, expired };

/// Returns the state of the only date expression in a rule or its nested rules. Other expressions are ignored.
/// For a date_spec, the first field that does not match decides, as in Pacemaker's crm_rule.
/// Errors: unsupported, unless there is exactly one date expression and it does not recur every year;
/// invalid, if a date cannot be parsed.
Result<RuleState> rule_state(const pugi::xml_node& rule, LocalTime now);

/// Returns whether a rule or expression can never be true again, because its dates are in the past.
[[nodiscard]] bool has_expired(const pugi::xml_node& condition, LocalTime now);

}  // namespace relevo::rules
