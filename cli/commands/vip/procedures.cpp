// Builds the procedures of `relevo vip` from the edits in resmgr/edit.
#include "cli/commands/vip/procedures.hpp"

#include <algorithm>

#include "common/health/timing.hpp"
#include "common/message/codes/via.hpp"
#include "common/message/codes/vip_command.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/location.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/update.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/procedure/deletion.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::vip {
namespace {

using procedure::derived_step;
using procedure::Step;
using Words = std::vector<std::string>;

Step commit_step(std::vector<cib::Operation> operations) {
  return {.kind = Step::Kind::commit, .edit = {std::move(operations), cib::Guard::rewrites}};
}

procedure::Part commit_draft(std::function<void(edit::Draft&)> change) {
  return derived_step([change = std::move(change)](const cib::Document& document) {
    edit::Draft draft(document);
    change(draft);
    auto warnings = edit::remove_lost_references(draft);
    auto step = commit_step(draft.operations());
    step.warnings = std::move(warnings);
    return step;
  });
}

procedure::Part wait_for_cluster(bool may_time_out) {
  return derived_step([](const cib::Document& /*document*/) { return Step{.kind = Step::Kind::wait}; }, may_time_out);
}

/// Adds the parts that follow edit::vip::set_checks(). The location rule comes after the nodes have published their
/// results, or about 8 s after the timeout of the slowest check. The address would otherwise move to the first node
/// that publishes one.
void add_check_rule(procedure::Sequence& steps, const std::string& id, const edit::vip::Checks& checks) {
  std::chrono::milliseconds longest = 5s;
  for (const auto& check : checks) longest = std::max(longest, health::tracker_timing(check).timeout);
  steps.add(derived_step([id, max_polls = (longest + 7s) / 100ms, polls = 0](const cib::Document& document) mutable {
    // The results of the previous checks stay until the tracker has restarted.
    if (polls++ == 0) return Step{.kind = Step::Kind::pause, .time = 1500ms};
    const auto published = edit::vip::transient_attribute_values(document, vip_score::attribute_of(id));
    const bool is_complete = std::ranges::all_of(
        scheduler::read_cluster_state(document, {}).nodes,
        [&](const auto& node) { return !node.online || published.contains(std::string(node.name)); });
    return is_complete || polls > max_polls ? Step{} : Step{.kind = Step::Kind::pause, .time = 100ms};
  }));
  steps.add(commit_draft([id](edit::Draft& draft) { edit::vip::add_check_constraint(draft, id); }));
}

}  // namespace

edit::EditResult prefer_nodes(const cib::Document& document, const std::string& id, const Words& list,
                              bool no_failback) {
  constexpr int step = 100;
  const edit::EditContext asked{document, false, true};
  edit::EditResult failure;
  Words wanted;
  for (const auto& server : edit::without_duplicates(list))
    if (const auto node = edit::find_node(asked.document, server))
      wanted.emplace_back(xml::attribute_or(*node, "uname"));
    else
      failure.add_error(
          msg::vip_command::node_unknown(server, edit::suggestion_suffix(server, edit::node_names(asked.document))));
  if (!failure.errors.empty()) return failure;
  std::vector<edit::Preference> preferences;
  auto score = step * static_cast<int>(wanted.size());
  const auto stickiness = std::to_string(no_failback ? score + step : 0);
  for (const auto& node : wanted) {
    preferences.push_back({node, std::to_string(score)});
    score -= step;
  }
  for (const auto& node : edit::node_names(asked.document))
    if (std::find(wanted.begin(), wanted.end(), node) == wanted.end()) preferences.push_back({node, "0"});
  auto change = edit::prefer(asked, {id}, preferences, false);
  change.add(edit::update_meta(asked, id, {{"resource-stickiness", stickiness}}).operations);
  return change;
}

procedure::Sequence check_replacement(const std::string& id, const edit::vip::Checks& checks,
                                      edit::vip::CheckForm form) {
  procedure::Sequence steps;
  steps.add(commit_draft([=](edit::Draft& draft) { edit::vip::set_checks(draft, id, checks, form); }));
  steps.add(wait_for_cluster(false));
  if (checks.empty()) return steps;
  add_check_rule(steps, id, checks);
  steps.add(wait_for_cluster(false));
  return steps;
}

procedure::Sequence check_removal(const std::string& id) {
  return check_replacement(id, {}, edit::vip::CheckForm::script);
}

Result<bool> has_settled(const procedure::Observation& state, const std::string& id, bool has_hook, WaitState wait) {
  const auto& document = state.document();
  for (const auto& instance : state.active(id))
    if (instance.is_running)
      return !has_hook || wait.is_overdue ||
             cib::assignment_state(document, instance.node, id) == cib::assignment_confirmed;
  if (!wait.is_cluster_idle && !wait.is_overdue) return false;
  for (const auto* action : {"start", "monitor"})
    if (const auto failure = procedure::failed_action(document, id, action); !failure.empty())
      return fail(msg::via::not_started(failure));
  if (cib::bool_option(document, "maintenance-mode")) return fail(msg::via::not_started(msg::via::in_maintenance()));
  return fail(msg::via::not_started(msg::via::no_node()));
}

Step first_step(const cib::Document& document, const Addition& request) {
  const auto refusal = [](const edit::EditResult& change) {
    return Step::ending(fail(ErrorKind::invalid, join_messages(change.errors, "\n")));
  };
  auto change = request.create(document);
  if (!change.errors.empty()) return refusal(change);
  const auto created = cib::apply(document, {change.operations, "", "", "", {}});
  if (!created) return Step::ending(pass(created.error()));
  if (!request.preferred_nodes.empty() || request.no_failback) {
    auto preference = prefer_nodes(created->document, request.id, request.preferred_nodes, request.no_failback);
    if (!preference.errors.empty()) return refusal(preference);
    change.add(std::move(preference.operations));
  }
  const auto preferred = cib::apply(document, {change.operations, "", "", "", {}});
  if (!preferred) return Step::ending(pass(preferred.error()));
  edit::Draft draft(preferred->document);
  if (!request.checks.empty()) edit::vip::set_checks(draft, request.id, request.checks, request.check_form);
  change.add(draft.operations());
  return commit_step(std::move(change.operations));
}

procedure::Sequence addition(const Addition& request) {
  const auto removal = std::make_shared<procedure::Sequence>();
  removal->add(std::make_shared<procedure::Procedure>(procedure::deletion({request.id})));
  if (!request.checks.empty()) removal->add(std::make_shared<procedure::Sequence>(check_removal(request.id)));
  procedure::Sequence steps(&msg::vip_command::addition_reverted, &msg::vip_command::addition_not_reverted);
  if (request.destroy_cluster) steps.add(nullptr, procedure::action(request.destroy_cluster));
  // Clients may be using an address that an earlier command has created.
  steps.add(derived_step([request](const cib::Document& document) { return first_step(document, request); }),
            request.is_resumed || request.destroy_cluster ? nullptr : removal);
  // A timeout of these waits does not revert the addition, because an unrelated resource can keep the cluster busy.
  steps.add(wait_for_cluster(true));
  if (!request.checks.empty()) {
    add_check_rule(steps, request.id, request.checks);
    steps.add(wait_for_cluster(true));
  }
  if (request.has_settled)
    steps.add(derived_step([has_settled = request.has_settled](const cib::Document& /*document*/) {
      const auto result = has_settled();
      if (!result) return Step::ending(pass(result.error()));
      return *result ? Step{} : Step{.kind = Step::Kind::pause, .time = 250ms};
    }));
  steps.add(procedure::checkpoint());
  return steps;
}

}  // namespace relevo::cli::vip
