// Formats the effects of a change.
#include "resmgr/status/plan_text.hpp"

#include <fmt/format.h>

#include "common/message/codes/forecast.hpp"
#include "common/message/codes/status.hpp"

namespace relevo::status {
namespace {

using scheduler::Verdict;

/// Returns the verb for a verdict, as it stands within a sentence.
UserMessage verb_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::start:
      return msg::status::start();
    case Verdict::stop:
      return msg::status::stop();
    case Verdict::move:
      return msg::status::move();
    case Verdict::migrate:
      return msg::status::migrate();
    case Verdict::restart:
      return msg::status::restart();
    case Verdict::recover:
      return msg::status::recover();
    case Verdict::reload:
      return msg::status::reload();
    case Verdict::promote:
      return msg::status::promote();
    case Verdict::demote:
      return msg::status::demote();
    case Verdict::repromote:
      return msg::status::repromote();
    case Verdict::leave:
      break;
  }
  return msg::status::leave();
}

UserMessage action_of(const forecast::Change& p) {
  const auto verb = verb_of(p.verdict);
  if (p.verdict == Verdict::start) return msg::status::action_on_node(verb, p.resource, p.to);
  if (p.verdict == Verdict::stop) return msg::status::action_on_node(verb, p.resource, p.from);
  if (!p.from.empty() && !p.to.empty() && p.from != p.to)
    return msg::status::action_between_nodes(verb, p.resource, p.from, p.to);
  return msg::status::action_on_node(verb, p.resource, p.to.empty() ? p.from : p.to);
}

std::string line(const forecast::Change& p) {
  const char sign = p.verdict == Verdict::start ? '+' : p.verdict == Verdict::stop ? '-' : '~';
  return fmt::format("  {} {}\n", sign, change_message(p));
}

}  // namespace

UserMessage change_message(const forecast::Change& change) {
  const auto action = action_of(change);
  if (change.reason.empty()) return action;
  if (change.is_blocked) return msg::status::action_held(action, change.reason);
  return change.is_held ? msg::forecast::action_delayed(action, change.reason)
                        : msg::status::action_with_reason(action, change.reason);
}

std::string effects_text(const forecast::Effects& effects) {
  std::string text =
      effects.changes.empty() ? "This change would not start, stop or move any resource.\n" : "This change would:\n";
  for (const auto& change : effects.changes) text += line(change);
  for (const auto& warning : effects.warnings) text += fmt::format("Warning: {}\n", warning);
  return text;
}

Result<std::string> plan_difference(const cib::Document& before, const cib::Document& after,
                                    const forecast::Conditions& conditions) {
  return forecast::effects_of(before, after, conditions).map(effects_text);
}

}  // namespace relevo::status
