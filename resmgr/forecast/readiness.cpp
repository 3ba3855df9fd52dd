// Makes a forecast for the loss of each node, and adds what the takeover checks say about the targets.
#include "resmgr/forecast/readiness.hpp"

#include <algorithm>

#include "common/config/cluster_config.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/local_data.hpp"
#include "common/message/codes/mirror.hpp"
#include "common/message/codes/planner.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/run_advice.hpp"
#include "common/message/codes/takeover.hpp"
#include "common/message/codes/witness.hpp"
#include "common/message/codes/witness_report.hpp"
#include "resmgr/cib/run_cluster.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/scheduler/fence_devices/distrust.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/local_data.hpp"
#include "resmgr/takeover/mirrors.hpp"
#include "resmgr/takeover/published_checks.hpp"

namespace relevo::forecast {
namespace {

using scheduler::NodeIndex;
using scheduler::ResourceIndex;
using takeover::Verdict;
using Answers = std::map<ResourceIndex, Readiness>;

/// The nodes on which a primitive is promoted or, if there are none, those on which it is active.
struct Serving {
  std::set<NodeIndex> nodes;
  bool is_promoted = false;
};

Serving serving_nodes(const scheduler::ClusterState& cluster, const scheduler::Resource& resource) {
  std::set<NodeIndex> active, promoted;
  for (const auto index : resource.histories) {
    const auto& history = cluster.histories[index];
    if (is_active(history.role)) active.insert(history.node);
    if (history.role == scheduler::Role::promoted) promoted.insert(history.node);
  }
  return {promoted.empty() ? active : promoted, !promoted.empty()};
}

/// A finding about a whole node concerns each resource that runs on that node, or that would move there from the node
/// with which it was compared.
bool concerns(const takeover::ComparisonFinding& finding, const Readiness& answer) {
  if (!finding.resource.empty()) return finding.resource == answer.resource;
  const bool is_target = answer.target.empty() || finding.node == answer.target;
  return answer.is_service && (finding.node == answer.node || (is_target && finding.reference == answer.node));
}

/// Without relevo-hostd, a node makes neither periodic checks nor trial starts.
UserMessage with_run_advice(const UserMessage& reason, const Readiness& answer) {
  if (reason.is(msg::takeover::not_checked)) return msg::run_advice::not_checked(answer.target);
  if (!reason.is(msg::readiness::with_advice)) return reason;
  return msg::readiness::with_advice(reason.argument("cause"), msg::run_advice::test_failover(answer.node));
}

class Assessment {
 public:
  Assessment(const cib::Document& document, const scheduler::ClusterState& cluster, const Conditions& conditions,
             const takeover::ComparisonFindings& comparison)
      : is_run_cluster_(cib::is_run_cluster(document)),
        cluster_(cluster),
        conditions_(conditions),
        dependencies_(cluster),
        checks_(cluster),
        comparison_(comparison),
        mirrors_(takeover::mirrors(cluster)),
        distrusted_(fencer::distrusted_devices(document)) {}

  [[nodiscard]] Answers answers_for(NodeIndex lost, const Forecast& outcome,
                                    const std::map<ResourceIndex, Serving>& resources) const {
    Answers answers;
    for (const auto& [index, serving] : resources)
      if (serving.nodes.contains(lost)) answers[index] = answer_for(lost, outcome, index, serving);
    inherit_from_prerequisites(answers);
    return answers;
  }

 private:
  /// A resource is no more ready than the resources that it needs.
  void inherit_from_prerequisites(Answers& answers) const {
    std::map<ResourceIndex, Verdict> own;
    for (const auto& [index, answer] : answers) own[index] = answer.verdict;
    const auto worst = std::ranges::max_element(own, {}, [](const auto& one) { return one.second; });
    for (auto& [index, answer] : answers) {
      // "No other node" does not say why, so the prerequisite is the better reason.
      const bool lacks_cause = answer.reason.is(msg::takeover::no_target);
      if (answer.verdict >= worst->second && !lacks_cause) continue;
      for (const auto needed : dependencies_.prerequisites(index)) {
        const auto found = own.find(needed);
        if (found == own.end() || found->second < answer.verdict || (found->second == answer.verdict && !lacks_cause))
          continue;
        answer.verdict = found->second;
        const auto id = cluster_.resources[needed].id;
        answer.reason = answer.verdict == Verdict::blocked ? msg::takeover::prerequisite_blocked(id)
                                                           : msg::forecast::prerequisite_unchecked(id);
        // The state of a mirror changes by itself, so its dependents show it too.
        if (const auto& cause = answers.at(needed).reason; cause.is(msg::mirror::not_ready)) answer.reason = cause;
        if (answer.verdict == Verdict::blocked) break;
      }
    }
  }

  [[nodiscard]] std::optional<NodeIndex> target_of(const Forecast& outcome, ResourceIndex index,
                                                   bool is_promoted) const {
    const auto found = outcome.running.find(cluster_.resources[index].id);
    if (found == outcome.running.end()) return std::nullopt;
    std::optional<NodeIndex> target;
    for (const auto& name : is_promoted ? found->second.promoted : found->second.active)
      if (const auto node = find_node(cluster_, name);
          node && (!target || takeover::is_in_use_on(cluster_, index, *node)))
        target = node;
    return target;
  }

  /// Returns why the quorum device would not vote for the survivors.
  [[nodiscard]] UserMessage missing_vote(std::string_view lost) const {
    if (!conditions_.config || !conditions_.config->quorum.device.witness) return msg::takeover::arbiter_missing(lost);
    const bool is_held = !conditions_.quorum_reason.find(msg::witness::held_by).empty();
    return is_held ? msg::witness_report::still_held(lost) : msg::witness_report::not_ready(lost);
  }

  /// Returns why the resource would run nowhere, or would not be promoted.
  [[nodiscard]] UserMessage obstacle(NodeIndex lost, const Forecast& outcome, ResourceIndex index,
                                     bool is_promoted) const {
    const auto& resource = cluster_.resources[index];
    const auto& node = cluster_.nodes[lost];
    const auto needs = resource.options.requires_;
    if (!resource.options.managed || node.maintenance) return msg::takeover::unmanaged();
    const bool has_other_node = std::ranges::any_of(cluster_.nodes.indexes(), [&](NodeIndex other) {
      return other != lost && cluster_.nodes[other].online && !cluster_.nodes[other].standby &&
             dependencies_.may_run_on(index, other);
    });
    auto no_target = is_promoted ? msg::takeover::no_promotion_target() : msg::takeover::no_target();
    if (!has_other_node) return no_target;
    // With a quorum device or a tie-breaker, relevo-start-alone does not exempt a resource from quorum.
    const bool needs_quorum = needs != scheduler::Requires::nothing || outcome.quorum_loss == QuorumLoss::stops_all;
    if (!outcome.has_quorum && cluster_.options.no_quorum != scheduler::QuorumPolicy::ignore && needs_quorum &&
        (outcome.reset.empty() || outcome.unfenced.empty()))
      return outcome.needs_arbiter ? missing_vote(node.name) : msg::takeover::quorum_lost(node.name);
    if (!outcome.unfenced.empty() && needs >= scheduler::Requires::fencing) {
      const auto own = outcome.unfenced.find(std::string(node.name));
      const auto& [name, reason] = own == outcome.unfenced.end() ? *outcome.unfenced.begin() : *own;
      return reason.is(msg::planner::no_fence_device) ? msg::takeover::cannot_fence(name) : reason;
    }
    return no_target;
  }

  /// Returns the warning about a distrusted device of either node. It counts even if another fencing level works,
  /// because the configured protection is missing until an administrator has acted.
  [[nodiscard]] UserMessage distrust_of(const scheduler::Resource& resource, const std::string& lost,
                                        const std::string& target) const {
    if (!cluster_.options.fencing || resource.options.requires_ < scheduler::Requires::fencing) return {};
    for (const auto& use : distrusted_)
      if (use.target == lost || use.target == target) return msg::fencing::distrust_warning(use.device, use.target);
    return {};
  }

  /// DRBD's agent offers a copy for promotion even if it has its data only through the node that would be lost.
  void judge_mirror(Readiness& answer) const {
    const auto mirror = std::ranges::find(mirrors_, answer.resource, &takeover::Mirror::resource);
    if (mirror == mirrors_.end()) return;
    if (!mirror->is_reported()) {
      if (answer.verdict != Verdict::ready) return;
      answer.verdict = Verdict::unchecked;
      answer.reason = msg::mirror::not_reported();
    } else if (answer.target.empty() ? !mirror->is_redundant() : !mirror->is_replicated_on(answer.target)) {
      answer.verdict = Verdict::blocked;
      answer.reason = msg::mirror::not_ready(mirror->summary());
    }
  }

  [[nodiscard]] Readiness answer_for(NodeIndex lost, const Forecast& outcome, ResourceIndex index,
                                     const Serving& serving) const {
    const auto& resource = cluster_.resources[index];
    Readiness answer{std::string(resource.id), std::string(cluster_.nodes[lost].name), "", Verdict::blocked, {}};
    answer.is_service = takeover::is_service(resource);
    answer.is_sole = serving.nodes.size() == 1;
    const auto target = target_of(outcome, index, serving.is_promoted);
    if (target) answer.target = cluster_.nodes[*target].name;
    const auto failure = std::ranges::find_if(
        outcome.defects, [&](const Defect& one) { return one.resource == resource.id && one.start_fails; });
    if (failure != outcome.defects.end()) {
      answer.reason = target ? msg::forecast::starts_after_failure(failure->reason, answer.target) : failure->reason;
    } else if (!target) {
      answer.reason = obstacle(lost, outcome, index, serving.is_promoted);
    } else if (auto warning = distrust_of(resource, answer.node, answer.target); !warning.empty()) {
      answer.reason = std::move(warning);
    } else {
      auto judgment = checks_.judge_with_service(index, lost, *target);
      answer.verdict = judgment.verdict;
      answer.reason = is_run_cluster_ ? with_run_advice(judgment.reason, answer) : std::move(judgment.reason);
    }
    judge_mirror(answer);
    // The resource would start, but some clients would not be served.
    for (const auto& one : comparison_)
      if (answer.verdict == Verdict::ready && one.is_warning && one.node == answer.target && concerns(one, answer)) {
        answer.verdict = Verdict::unchecked;
        answer.reason = one.text();
      }
    return answer;
  }

  bool is_run_cluster_;
  const scheduler::ClusterState& cluster_;
  const Conditions& conditions_;
  takeover::Dependencies dependencies_;
  takeover::PublishedChecks checks_;
  const takeover::ComparisonFindings& comparison_;
  std::vector<takeover::Mirror> mirrors_;
  std::vector<fencer::DeviceUse> distrusted_;
};

std::vector<Readiness> with_notes(const scheduler::ClusterState& cluster,
                                  const takeover::ComparisonFindings& comparison, std::vector<Readiness> all) {
  for (const auto& finding : comparison)
    for (auto& one : all)
      if ((finding.is_warning || !finding.is_status_warning) && concerns(finding, one) && finding.text() != one.reason)
        one.comparison_notes.push_back(finding.text());
  for (const auto& service : takeover::local_data(cluster))
    for (auto& one : all)
      if (service.by_resource.contains(one.resource)) one.local_data = service.by_resource.at(one.resource);
  return all;
}

}  // namespace

UserMessage Readiness::noted_reason() const {
  const auto noted = local_data.empty() ? reason : msg::local_data::readiness(reason);
  return comparison_notes.empty() ? noted
                                  : msg::comparison::noted_reason(noted, join_messages(comparison_notes, "; note: "));
}

std::vector<Readiness> failovers(const cib::Document& document, const Conditions& conditions, std::size_t work_limit) {
  const auto cluster = scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset);
  const bool is_too_large = cluster.instances.size() * cluster.nodes.size() * cluster.nodes.size() > work_limit;
  std::vector<Readiness> all;
  std::map<ResourceIndex, Serving> resources;
  std::set<NodeIndex> nodes;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!takeover::is_service(resource) && (!resource.is_fence_device() || resource.orphan)) continue;
    auto serving = serving_nodes(cluster, resource);
    if (serving.nodes.empty()) continue;
    if (is_too_large)
      all.push_back({std::string(resource.id), std::string(cluster.nodes[*serving.nodes.begin()].name), "",
                     Verdict::unknown, msg::takeover::cluster_too_large(), takeover::is_service(resource)});
    nodes.insert(serving.nodes.begin(), serving.nodes.end());
    resources.emplace(index, std::move(serving));
  }
  const auto comparison = takeover::comparison_findings(cluster);
  if (is_too_large) return with_notes(cluster, comparison, std::move(all));

  const Assessment assessment(document, cluster, conditions, comparison);
  Answers worst;
  for (const auto node : nodes) {
    const auto outcome =
        predict(document, conditions, {{EventKind::kill, std::string(cluster.nodes[node].name)}}, Timing::ignore);
    if (!outcome) continue;
    for (auto& [index, answer] : assessment.answers_for(node, *outcome, resources))
      if (!worst.contains(index) || answer.verdict > worst[index].verdict) worst[index] = std::move(answer);
  }
  for (auto& [index, answer] : worst) all.push_back(std::move(answer));
  return with_notes(cluster, comparison, std::move(all));
}

std::vector<Readiness> assess(const cib::Document& document, const Conditions& conditions, std::size_t work_limit) {
  auto all = failovers(document, conditions, work_limit);
  std::erase_if(all, [](const Readiness& one) { return !one.is_service; });
  return all;
}

std::vector<UserMessage> check_warnings(const std::vector<Readiness>& all) {
  const auto count = [&](MessageId code) {
    return std::ranges::count_if(
        all, [&](const Readiness& one) { return one.is_service && !one.reason.find(code).empty(); });
  };
  std::vector<UserMessage> warnings;
  if (const auto failed = count(msg::takeover::check_failed); failed != 0)
    warnings.push_back(msg::takeover::status_warning(failed));
  if (count(msg::takeover::arbiter_missing) != 0) warnings.push_back(msg::takeover::arbiter_warning());
  if (count(msg::witness_report::not_ready) + count(msg::witness_report::still_held) != 0)
    warnings.push_back(msg::witness_report::warning());
  if (count(msg::forecast::disks_lost) != 0) warnings.push_back(msg::forecast::disks_warning());
  return warnings;
}

}  // namespace relevo::forecast
