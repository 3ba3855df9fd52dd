// Formats an explanation as the text that `relevo explain` prints.
#include <iterator>

#include <fmt/format.h>

#include "resmgr/explain/explain.hpp"

namespace relevo::explain {
namespace {

/// The number of side effects of a remedy that the text lists. The JSON output has all of them.
constexpr std::size_t max_side_effects = 10;

void put_reasons(std::string& out, const std::vector<Reason>& reasons) {
  auto to = std::back_inserter(out);
  for (const auto& reason : reasons) fmt::format_to(to, "  {:>11}  {}\n", to_string(reason.score), reason.message);
  if (reasons.empty()) fmt::format_to(to, "  {:>11}  no scores apply\n", 0);
}

void put_remedy(std::string& out, const Remedy& remedy) {
  const auto line = [&](std::string_view what, const auto& text) {
    fmt::format_to(std::back_inserter(out), "{:>15}: {}\n", what, text);
  };
  for (const auto& one : remedy.obstacles) line("obstacle", one);
  for (std::size_t i = 0; i < remedy.steps.size(); ++i) line(i == 0 ? "to run here" : "and", remedy.steps[i].message);
  for (const auto& one : remedy.replaces) line("replaces", one);
  for (std::size_t i = 0; i < remedy.side_effects.size(); ++i) {
    const auto& one = remedy.side_effects[i];
    if (i == max_side_effects)
      return line("side effect", fmt::format("{} more (use --json to list all)", remedy.side_effects.size() - i));
    line("side effect", fmt::format("{}: {} -> {}", one.resource, one.before, one.after));
  }
}

}  // namespace

std::string text_of(const Explanation& explanation, std::string_view node) {
  std::string out;
  auto to = std::back_inserter(out);
  fmt::format_to(to, "{}: {}\n", explanation.resource, explanation.verdict);
  if (!explanation.hold_remedy.empty()) fmt::format_to(to, "  remedy: {}\n", explanation.hold_remedy);
  if (!explanation.decision_details.empty()) fmt::format_to(to, "  decided by: {}\n", explanation.decision_details);
  for (const auto& failure : explanation.failures) fmt::format_to(to, "  failed: {}\n", failure);
  for (const auto& one : explanation.nodes) {
    if (!node.empty() && one.node != node) continue;
    fmt::format_to(to, "  {}: {}{}{}\n", one.node, to_string(one.score),
                   one.unusable.empty() ? "" : fmt::format(" (unavailable: the node {})", one.unusable),
                   !one.chosen     ? ""
                   : one.runs_here ? " <- current node"
                                   : " <- selected node");
    put_reasons(out, one.reasons);
    if (one.remedy) put_remedy(out, *one.remedy);
  }
  if (explanation.promotion) {
    fmt::format_to(to, "  promotion score: {} (next role: {})\n", to_string(*explanation.promotion),
                   explanation.next_role);
    put_reasons(out, explanation.promotion_reasons);
  }
  for (const auto& one : explanation.blocked_actions) fmt::format_to(to, "  cannot run: {}\n", one);
  return out;
}

}  // namespace relevo::explain
