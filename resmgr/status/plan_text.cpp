// Comparing plans; see plan_text.hpp.
#include "resmgr/status/plan_text.hpp"

#include <iterator>
#include <map>

#include <fmt/format.h>

#include "common/io/local_time.hpp"
#include "common/message/codes/status.hpp"
#include "resmgr/planner/planner.hpp"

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

UserMessage action_of(const planner::Placement& p) {
  const auto verb = verb_of(p.verdict);
  if (p.verdict == Verdict::start) return msg::status::action_on_node(verb, p.resource, p.to);
  if (p.verdict == Verdict::stop) return msg::status::action_on_node(verb, p.resource, p.from);
  if (!p.from.empty() && !p.to.empty() && p.from != p.to)
    return msg::status::action_between_nodes(verb, p.resource, p.from, p.to);
  return msg::status::action_on_node(verb, p.resource, p.to.empty() ? p.from : p.to);
}

std::string line(const planner::Placement& p) {
  const char sign = p.verdict == Verdict::start ? '+' : p.verdict == Verdict::stop ? '-' : '~';
  return fmt::format("  {} {}\n", sign, placement_message(p));
}

}  // namespace

UserMessage placement_message(const planner::Placement& placement) {
  const auto action = action_of(placement);
  if (placement.hold != scheduler::HoldKind::none) return msg::status::action_held(action, placement.reason);
  return placement.reason.empty() ? action : msg::status::action_with_reason(action, placement.reason);
}

Result<std::string> plan_difference(const cib::Document& before, const cib::Document& after, WallTime now,
                                    const model::Holds& holds) {
  planner::PlanOptions options;
  options.holds = holds;
  options.utc_offset = io::utc_offset(now);
  auto old_plan = planner::plan(before, now, options);
  auto new_plan = planner::plan(after, now, options);
  if (!old_plan) return pass(old_plan.error());
  if (!new_plan) return pass(new_plan.error());
  std::map<std::string, planner::Placement> old_places;
  for (const auto& p : old_plan->placements) old_places[p.resource] = p;
  std::string out;
  for (const auto& p : new_plan->placements) {
    const auto old = old_places.find(p.resource);
    const bool same = old != old_places.end() && old->second.verdict == p.verdict && old->second.to == p.to &&
                      old->second.details == p.details && old->second.hold == p.hold;
    if (!same && p.verdict != Verdict::leave) out += line(p);
  }
  if (out.empty()) return std::string("This change would not start, stop or move any resource.\n");
  return "This change would:\n" + out;
}

}  // namespace relevo::status
