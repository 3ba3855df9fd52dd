// See support.hpp.
#include "tests/scheduler/planner/support.hpp"

#include <fmt/format.h>

#include <fstream>
#include <sstream>

#include "common/base/text.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::test {
namespace {

std::string placement_line(const scheduler::Plan& plan, const scheduler::Placement& p) {
  const auto reason = reason_message(plan, p);
  return fmt::format("  * {} {} ( {} ){}{}\n", word(p.verdict), plan.resources[p.resource].instance,
                     details_message(plan, p), reason.empty() ? "" : "  due to " + reason.text(),
                     p.blocked ? " (blocked)" : "");
}

std::string action_line(const scheduler::Plan& plan, std::size_t index) {
  const auto& action = plan.actions[index];
  const auto &resource = resource_at(plan, action.resource).name, &node = node_name(plan, action.node);
  const bool is_cancel = action.task == scheduler::Task::cancel;
  std::string what(is_cancel ? "monitor" : operation_name(action.task));
  if (!resource.empty()) what = fmt::format("{}_{}_{}", resource, what, action.interval.count());
  std::string line =
      fmt::format("{} {}{}{}{}", index, is_cancel ? "cancel " : "", what, node.empty() ? "" : " on ", node);
  if (action.expected_rc != 0) line += fmt::format(" expects {}", action.expected_rc);
  if (!action.runnable) line += " cannot be done";
  std::vector<std::string> ids;
  for (const auto id : action.after) ids.push_back(std::to_string(id));
  if (!ids.empty()) line += " after " + join(ids, ",");
  const auto reason = reason_message(plan, action);
  return reason.empty() ? line + "\n" : line + ": " + reason.text() + "\n";
}

}  // namespace

std::string read_text(const std::string& path) {
  std::ifstream in(path);
  std::stringstream text;
  text << in.rdbuf();
  return text.str();
}

void write_text(const std::string& path, const std::string& text) { std::ofstream(path) << text; }

std::string plan_text(const scheduler::Plan& plan) {
  std::string text = "Warnings:\n";
  for (const auto& warning : plan.warnings) text += warning.text() + "\n";
  text += "Summary:\n";
  for (const auto& placement : plan.placements)
    if (placement.verdict != scheduler::Verdict::leave) text += placement_line(plan, placement);
  text += "Actions:\n";
  for (std::size_t index = 0; index < plan.actions.size(); ++index) text += action_line(plan, index);
  return text;
}

}  // namespace relevo::test
