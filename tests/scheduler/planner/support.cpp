// See support.hpp.
#include "tests/scheduler/planner/support.hpp"

#include <fmt/format.h>

#include <fstream>
#include <sstream>

#include "common/base/text.hpp"

namespace relevo::test {
namespace {

std::string placement_line(const planner::Placement& p) {
  return fmt::format("  * {} {} ( {} ){}{}\n", word(p.verdict), p.resource, p.details,
                     p.reason.empty() ? "" : "  due to " + p.reason.text(), p.blocked ? " (blocked)" : "");
}

std::string operation_key(const planner::Action& action) {
  const auto meta = action.meta.find("operation");
  const std::string& task = meta == action.meta.end() ? action.task : meta->second;
  return fmt::format("{}_{}_{}", action.resource, task, action.interval.count());
}

std::string action_line(const planner::Action& action) {
  const std::string what = action.resource.empty() ? action.task : operation_key(action);
  const char* kind = action.kind == planner::ActionKind::cancel ? "cancel " : "";
  std::string line = fmt::format("{} {}{}{}{}", action.id, kind, what, action.node.empty() ? "" : " on ", action.node);
  if (action.expected_rc != 0) line += fmt::format(" expects {}", action.expected_rc);
  if (!action.runnable) line += " cannot be done";
  std::vector<std::string> ids;
  for (const auto id : action.after) ids.push_back(std::to_string(id));
  if (!ids.empty()) line += " after " + join(ids, ",");
  return action.reason.empty() ? line + "\n" : line + ": " + action.reason.text() + "\n";
}

}  // namespace

std::string read_text(const std::string& path) {
  std::ifstream in(path);
  std::stringstream text;
  text << in.rdbuf();
  return text.str();
}

void write_text(const std::string& path, const std::string& text) { std::ofstream(path) << text; }

std::string plan_text(const planner::Plan& plan) {
  std::string text = "Warnings:\n";
  for (const auto& warning : plan.warnings) text += warning.text() + "\n";
  text += "Summary:\n";
  for (const auto& placement : plan.placements)
    if (placement.verdict != scheduler::Verdict::leave) text += placement_line(placement);
  text += "Actions:\n";
  for (const auto& action : plan.actions) text += action_line(action);
  return text;
}

}  // namespace relevo::test
