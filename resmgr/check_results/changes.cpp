// Compares the results with the failures that were already reported.
#include "resmgr/check_results/changes.hpp"

#include <map>

#include "common/message/codes/failing_check.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/check_answers.hpp"

namespace relevo::check_results {
namespace {

/// Returns whether the node attribute can be one by which read_results() recognizes a failure.
bool may_show_failure(std::string_view name, std::string_view value) {
  if (name.starts_with(model::check_answers_prefix)) return value.find('=') != std::string_view::npos;
  return name.ends_with("-reasons") || name.starts_with("fail-count-") || value == "0";
}

}  // namespace

bool ChangeReporter::needs_update(const cib::Document& document) const {
  if (!failing_here_.empty() || !failing_everywhere_.empty()) return true;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& pair : state.child("transient_attributes").child("instance_attributes").children("nvpair"))
      if (may_show_failure(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value")))
        return !document.section("resources")
                    .select_node(".//primitive[@provider='relevo' or @type='ping']")
                    .node()
                    .empty();
  return false;
}

Notes ChangeReporter::update(const CheckResults& results, const std::string& local_node) {
  Notes notes;
  report_local_changes(results, local_node, notes);
  report_common_changes(results, notes);
  return notes;
}

std::optional<std::string> ChangeReporter::kept_answers(const CheckResults& results,
                                                        const std::string& local_node) const {
  model::CheckAnswers answers;
  for (const auto& result : results)
    if (result.is_operation && result.failures.contains(local_node) &&
        failing_everywhere_.contains({result.resource, result.check}))
      answers[result.kept_answer_key()] = result.failures.at(local_node);
  return answers.empty() ? std::nullopt : std::optional(model::check_answers_text(answers));
}

void ChangeReporter::report_local_changes(const CheckResults& results, const std::string& node, Notes& notes) {
  std::map<std::string, const CheckResult*> by_check;
  // The log already has each failed operation. Two checks can differ only in a secret, and then the failing one counts.
  for (const auto& result : results)
    if (!result.is_operation && (!by_check.contains(result.check) || result.failures.contains(node)))
      by_check[result.check] = &result;
  std::erase_if(failing_here_, [&](const auto& check) { return !by_check.contains(check); });
  for (const auto& [check, result] : by_check) {
    if (result->failures.contains(node) && failing_here_.insert(check).second)
      notes.push_back({Level::notice, msg::failing_check::on_node(check, node, result->failures.at(node))});
    if (result->passes.contains(node) && failing_here_.erase(check) != 0)
      notes.push_back({Level::notice, msg::failing_check::passes_again(check, node)});
  }
}

void ChangeReporter::report_common_changes(const CheckResults& results, Notes& notes) {
  const auto reported = std::exchange(failing_everywhere_, {});
  std::vector<const CheckResult*> begun, ended;
  for (const auto& result : results) {
    const std::pair key(result.resource, result.check);
    if (!result.fails_everywhere() && !(reported.contains(key) && result.passes.empty())) continue;
    failing_everywhere_.insert(key);
    if (!reported.contains(key)) begun.push_back(&result);
  }
  for (const auto& result : results)
    if (const std::pair key(result.resource, result.check);
        reported.contains(key) && !failing_everywhere_.contains(key))
      ended.push_back(&result);
  for (const auto& group : group_results(begun)) notes.push_back({Level::warning, group.warning()});
  for (const auto& group : group_results(ended))
    notes.push_back({Level::notice, msg::failing_check::ended_everywhere(group.first->check, group.subjects,
                                                                         *group.first->passes.begin())});
}

}  // namespace relevo::check_results
