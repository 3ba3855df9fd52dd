// Reads the nodes, the wanted services and their readiness from a CIB.
#include "resmgr/notifier/observation.hpp"

#include <algorithm>

#include "common/message/codes/comparison.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/takeover.hpp"
#include "resmgr/file_sync/reports.hpp"
#include "resmgr/forecast/active_instances.hpp"
#include "resmgr/forecast/wanted_instances.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::notifier {
namespace {

void observe_nodes(const scheduler::ClusterState& cluster, Observation& seen) {
  for (const auto& node : cluster.nodes) {
    if (node.kind != scheduler::NodeKind::cluster) continue;
    (node.online && !node.unclean ? seen.online_nodes : seen.offline_nodes).emplace(node.name);
    if ((node.standby && !node.standby_by_failure) || node.maintenance || (node.online && node.shutdown))
      seen.has_planned_work = true;
  }
}

void observe_services(const scheduler::ClusterState& cluster, Observation& seen) {
  const auto wanted = forecast::wanted_instances(cluster);
  const takeover::Dependencies dependencies(cluster);
  std::set<scheduler::ResourceIndex> banned;
  for (const auto& location : cluster.locations)
    if (location.id.starts_with("cli-ban-"))
      for (const auto primitive : scheduler::primitives_of(cluster, location.resource)) banned.insert(primitive);
  std::map<std::string, Names> running, promoted;
  for (const auto& instance : forecast::active_instances(cluster)) {
    if (instance.is_running) running[instance.primitive].insert(instance.host);
    if (instance.is_promoted) promoted[instance.primitive].insert(instance.host);
  }
  for (const auto index : cluster.resources.indexes()) {
    if (!takeover::is_service(cluster.resources[index])) continue;
    const std::string id(cluster.resources[index].id);
    seen.configured.insert(id);
    if (wanted[index].active == 0) continue;
    Service service{wanted[index].promoted > 0 ? promoted[id] : running[id], banned.contains(index)};
    const auto needed = dependencies.prerequisites(index);
    // To disable a resource also stops those that need it.
    const auto is_disabled = [&](auto other) { return wanted[other].active == 0 && !wanted[other].in_maintenance; };
    if (service.nodes.empty() && std::ranges::any_of(needed, is_disabled)) continue;
    if (std::ranges::any_of(needed, [&](auto other) { return banned.contains(other); })) service.is_held = true;
    seen.services.emplace(id, std::move(service));
  }
}

/// The service would start on its target, so the status has only a warning. An administrator must still act, so the
/// notifier counts it as a defect.
void add_file_problem(const scheduler::ClusterState& cluster, const std::vector<file_sync::Declaration>& declarations,
                      forecast::Readiness& readiness) {
  const auto shortfall = shortfall_of(readiness);
  if (shortfall != Shortfall::none && shortfall != Shortfall::unproven) return;
  for (const auto& one : declarations) {
    if (one.resources.front() != readiness.resource) continue;
    const auto problem = file_sync::failover_problem(cluster, one, readiness.target);
    if (problem.empty()) continue;
    readiness.verdict = takeover::Verdict::unchecked;
    readiness.reason = msg::file_sync::needs_attention(problem);
  }
}

}  // namespace

Shortfall shortfall_of(const forecast::Readiness& readiness) {
  using takeover::Verdict;
  const auto& reason = readiness.reason;
  if (readiness.verdict == Verdict::ready) return Shortfall::none;
  if (readiness.verdict == Verdict::unknown ||
      reason.is_any_of(
          {msg::takeover::prerequisite_blocked, msg::forecast::prerequisite_unchecked, msg::takeover::unmanaged}))
    return Shortfall::inherited;
  if (reason.is_any_of({msg::takeover::no_target, msg::takeover::no_promotion_target, msg::takeover::quorum_lost}))
    return Shortfall::no_target;
  const std::initializer_list<MessageId> faults{msg::readiness::start_failed, msg::readiness::trial_failed,
                                                msg::comparison::with_remedy, msg::file_sync::needs_attention};
  const bool has_fault = std::ranges::any_of(faults, [&](MessageId code) { return !reason.find(code).empty(); });
  return readiness.verdict == Verdict::blocked || has_fault ? Shortfall::defect : Shortfall::unproven;
}

Observation observe(const cib::Document& document, const forecast::Conditions& conditions) {
  const auto cluster = scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset);
  Observation seen;
  observe_nodes(cluster, seen);
  observe_services(cluster, seen);
  const auto findings = takeover::comparison_findings(cluster);
  const auto declarations = file_sync::declarations(document);
  for (auto one : forecast::assess(document, conditions)) {
    // If evidence is missing too, an expired certificate or a missing route is only a note of the verdict.
    for (const auto& finding : findings)
      if (finding.is_warning && finding.node == one.target && shortfall_of(one) == Shortfall::unproven &&
          std::ranges::count(one.comparison_notes, finding.text()) != 0)
        one.reason = finding.text();
    add_file_problem(cluster, declarations, one);
    seen.readiness.emplace(one.resource, one);
  }
  return seen;
}

}  // namespace relevo::notifier
