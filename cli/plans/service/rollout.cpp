// The rules for conflicts, timeouts and failures during the phases of a change.
#include "cli/plans/service/rollout.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/status.hpp"
#include "common/health/timing.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/procedure/procedure.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::cli::service {
namespace {

/// Returns those of the resources that have a fail count, by node.
std::map<std::string, Names> failed_resources(const procedure::Observation& state, const Names& ids) {
  std::map<std::string, Names> by_node;
  const auto cluster = scheduler::read_cluster_state(state.document(), state.now().at, state.now().utc_offset);
  for (const auto& count : cluster.fail_counts)
    if (const auto id = cluster.resources[count.resource].id;
        !count.expired && count.count > model::Score(0) && is_listed(ids, id))
      by_node[std::string(cluster.nodes[count.node].name)].emplace_back(id);
  return by_node;
}

}  // namespace

Step failure_step(Error error) { return {.kind = Step::Kind::failed, .error = std::move(error)}; }

// The limit is short, so that a procedure notices a failure while the cluster is still busy.
Step short_wait_step() { return {.kind = Step::Kind::wait, .time = 1s}; }

Step commit_step_for(std::vector<cib::Operation> operations) {
  return {.kind = Step::Kind::commit, .edit = {std::move(operations), cib::Guard::configuration}};
}

Step node_step(const std::map<std::string, NodeRequest>& requests) {
  return {.kind = Step::Kind::ask_nodes, .request = encode_requests(requests)};
}

NodeReports reports_of(const Outcome& outcome, const Names& nodes) {
  auto reports = decode_reports(outcome.answer, nodes);
  if (!outcome.has_succeeded())
    for (auto& [node, report] : reports) report = {{outcome.cause().reason}};
  return reports;
}

bool should_retry(const Outcome& outcome, int& conflicts) {
  return outcome.kind == Outcome::Kind::conflict && ++conflicts < procedure::Procedure::conflict_limit;
}

std::chrono::seconds transition_limit_of(const Service& service) {
  // The first term covers the addresses, the file system and the gateway check.
  auto limit = 5min + std::ssize(service.check_ids) * service.definition.start_timeout.value_or(30s);
  for (const auto& check : service.definition.checks) limit += health::extra_start_time(check);
  for (const auto& unit : service.units) limit += unit.start_timeout + unit.stop_timeout;
  return std::chrono::ceil<std::chrono::seconds>(limit);
}

Rollout::Rollout(const procedure::Observation& state, const Service& current, const cib::Document& target,
                 const Service& wanted, Purpose purpose, const StartPlace& place)
    : current_(current),
      wanted_(wanted),
      purpose_(purpose),
      phases_(plan_phases(state, current, target, wanted, place)),
      stopped_before_(status_of(state, current).stopped_resource),
      last_text_(text_of_service(state.document())) {}

std::string Rollout::text_of_service(const cib::Document& document) const {
  edit::Ids ids{current_.group_id, current_.clone_id, wanted_.group_id, wanted_.clone_id};
  for (const auto& parts : {current_.parts(), wanted_.parts()}) ids.insert(parts.begin(), parts.end());
  ids.erase("");
  std::string text;
  for (const auto& id : ids)
    if (const auto resource = resource_element(document, id)) text += xml::print(resource);
  for (const auto& id : edit::constraints_of(document, ids))
    text += xml::print(document.section("constraints").find_child_by_attribute("id", id.c_str()));
  return text;
}

bool Rollout::is_uncertain(const cib::Document& document) const {
  return expected_ || text_of_service(document) != last_text_;
}

UserMessage Rollout::first_failure(const procedure::Observation& state) const {
  const auto with_advice = [&](const std::string& id, const UserMessage& cause) {
    const auto* unit = is_listed(wanted_.check_ids, id) ? &wanted_.units.back() : wanted_.unit_with_id(id);
    return unit != nullptr ? msg::service::see_journal(cause, unit->name) : cause;
  };
  const auto& started = phases_.back().resources;
  for (const auto& id : started)
    if (const auto failure = procedure::failed_action(state.document(), id, "start"); !failure.empty())
      return with_advice(id, failure);
  const auto failed = failed_resources(state, started);
  if (failed.empty()) return {};
  const auto& [node, ids] = *failed.begin();
  return with_advice(ids.front(), msg::service::failed_after_start(ids.front(), node));
}

Step Rollout::next(const procedure::Observation& state, const Outcome& outcome, Names& inverses) {
  // A node of release 0.4.0 refuses the requests, and does not need them. Any other failure makes a start fail.
  if (stage_ == Stage::beginning || stage_ == Stage::asking) return commit(state);
  if (stage_ == Stage::committing) return after_commit(state, outcome, inverses);
  // If a failure could not be cleared, the verification reports it.
  if (std::exchange(stage_, Stage::waiting) == Stage::clearing) return short_wait_step();
  if (outcome.kind == Outcome::Kind::interrupted && purpose_ == Purpose::revert) return short_wait_step();
  if (!outcome.has_succeeded() && !outcome.has_timed_out()) return failure_step(outcome.cause());
  return after_wait(state, outcome.has_timed_out() && state.now().at < deadline_);
}

Step Rollout::commit(const procedure::Observation& state) {
  // The patch could overwrite the other client's change.
  if (is_uncertain(state.document())) return failure_step(Error(msg::service_update::changed_by_other()));
  const auto& phase = phases_[phase_];
  auto operations = operations_of(state.document(), {phase.patch});
  if (!operations) return failure_step(operations.error());
  auto applied = cib::apply(state.document(), {*operations, "", "", "", state.now().at});
  if (!applied) return failure_step(applied.error());
  expected_ = std::move(applied->document);
  // A failure under the previous settings must neither block a start nor count against the new ones.
  cleanups_.clear();
  if (phase.kind != Phase::Kind::stop && (phase_ == 0 || phases_[phase_ - 1].kind == Phase::Kind::stop))
    for (const auto& [node, ids] : failed_resources(state, phase.resources))
      cleanups_[node] = {.action = NodeAction::cleanup, .resources = ids};
  stage_ = Stage::committing;
  // The trial also makes most of the lasting changes.
  if (phase.kind != Phase::Kind::final)
    *operations = temporary::with_claim(
        std::move(*operations),
        {temporary::Purpose::service_update, (phase.kind == Phase::Kind::trial ? wanted_ : current_).definition.name,
         phase.kind == Phase::Kind::trial ? temporary_set_suffix : ""});
  return commit_step_for(std::move(*operations));
}

Step Rollout::after_commit(const procedure::Observation& state, const Outcome& outcome, Names& inverses) {
  // The other sections also have the owners that the resource manager has recorded.
  for (const auto* name : {"resources", "constraints"})
    if (outcome.has_timed_out() && expected_ &&
        !cib::difference(expected_->section(name), state.document().section(name), false).value_or("").empty())
      return failure_step(outcome.error);
  expected_.reset();
  if (should_retry(outcome, conflicts_)) return commit(state);
  if (!outcome.has_succeeded() && !outcome.has_timed_out()) return failure_step(outcome.cause());
  inverses.push_back(phases_[phase_].inverse);
  last_text_ = text_of_service(state.document());
  deadline_ =
      WallTime{state.now().at.seconds + std::max(transition_limit_of(current_), transition_limit_of(wanted_)).count()};
  stage_ = cleanups_.empty() ? Stage::waiting : Stage::clearing;
  return cleanups_.empty() ? short_wait_step() : node_step(cleanups_);
}

Step Rollout::after_wait(const procedure::Observation& state, bool is_busy) {
  const auto& phase = phases_[phase_];
  const bool verifies_start = phase.kind != Phase::Kind::stop && purpose_ == Purpose::change;
  if (verifies_start)
    if (const auto failure = first_failure(state); !failure.empty()) return failure_step(Error(failure));
  // A busy cluster may still have a start in flight.
  if (is_busy) return short_wait_step();
  if (phase.kind == Phase::Kind::stop)
    for (const auto& id : phase.resources)
      if (const auto active = state.active(id); !active.empty())
        return failure_step(Error(msg::service::not_stopped(id, active.front().node, state.advice(id, "stop"))));
  if (verifies_start)
    if (const auto status = status_of(state, wanted_);
        !status.stopped_resource.empty() && status.state != "disabled" && status.stopped_resource != stopped_before_)
      return failure_step(Error(msg::service::not_started(status.stopped_resource)));
  if (++phase_ == phases_.size()) return {};
  if (phase.kind != Phase::Kind::stop || after_stop_.empty()) return commit(state);
  stage_ = Stage::asking;
  return node_step(after_stop_);
}

}  // namespace relevo::cli::service
