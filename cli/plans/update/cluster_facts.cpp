// Summarizes the scheduler's input and the forecast. All rules about quorum, fencing and promotion are the forecast's.
#include "cli/plans/update/cluster_facts.hpp"

#include "common/message/codes/mirror.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/forecast/active_instances.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/known_defects.hpp"
#include "resmgr/forecast/mirror_check.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::cli::update {
namespace {

/// An earlier failed start is only a warning. Only another start can clear it, which a refusal would prevent.
bool is_blocked(const std::optional<takeover::Judgment>& defect) {
  return defect && defect->verdict == takeover::Verdict::blocked;
}

Assessment assess_drain(const cib::Document& document, const forecast::Conditions& conditions,
                        const forecast::Running& running, const std::string& node, bool stops) {
  if (const auto kept = forecast::check_mirrors_without(document, conditions.now, {node}, forecast::MirrorScope::all);
      !kept)
    return {kept.error().reason};
  std::vector<forecast::SimulatedEvent> events{{forecast::EventKind::standby, node}};
  if (stops) events.push_back({forecast::EventKind::stop, node});
  const auto outcome = forecast::predict(document, conditions, events);
  if (!outcome) return {outcome.error().reason};
  if (outcome->costs_quorum()) return {msg::update::would_lose_quorum(node)};
  for (const auto* nodes : {&outcome->reset, &outcome->fenced})
    if (!nodes->empty()) return {msg::update::would_reset(node, *nodes->begin())};
  const forecast::KnownDefects known(document, conditions.now);
  for (const auto& defect : outcome->defects)
    if (is_blocked(known.find(defect.resource, defect.node)))
      return {msg::update::target_blocked(node, defect.resource, defect.node, defect.reason)};
  for (const auto& [id, before] : running) {
    const auto after = outcome->running.find(id);
    if (after == outcome->running.end()) return {msg::update::would_stop(node, id)};
    if (!before.promoted.empty() && after->second.promoted.empty()) return {msg::update::would_demote(node, id)};
  }
  Assessment out{.warnings = forecast::warnings_of(*outcome), .moves = moves_between(running, outcome->running)};
  // Readiness is about the loss of the node, which can also be blocked by fencing. A clean shutdown needs no fencing.
  for (const auto& one : forecast::assess(document, conditions))
    if (one.node == node && one.verdict != takeover::Verdict::ready)
      out.warnings.push_back(msg::update::not_ready(one.resource, takeover::verdict_name(one.verdict), one.reason));
  return out;
}

Services read_services(const scheduler::ClusterState& cluster, const forecast::Running& running) {
  Services services;
  for (const auto index : cluster.instances.indexes()) {
    const auto& resource = cluster.resources[cluster.instances[index].resource];
    const std::string id(resource.id);
    if (resource.orphan || resource.options.target_role == scheduler::Role::stopped) continue;
    auto& service = services[id];
    service.is_fence_device = resource.is_fence_device();
    if (const auto found = running.find(id); found != running.end()) service.promoted = found->second.promoted.size();
    for (const auto history : cluster.instances[index].active)
      if (const auto score = positive_agent_score(cluster, index, cluster.histories[history].node); score.value > 0)
        service.scores.push_back(score.value);
  }
  return services;
}

void read_nodes(const scheduler::ClusterState& cluster, const forecast::KnownDefects& defects,
                const forecast::Running& running, ClusterFacts& facts) {
  for (const auto& node : cluster.nodes) {
    if (node.kind != scheduler::NodeKind::cluster) continue;
    auto& out = facts.nodes[std::string(node.name)];
    out.is_online = node.online && !node.unclean && !node.pending && !node.shutdown;
    out.is_standby = node.standby;
    if (!out.is_online) facts.obstacle = msg::update::node_offline(node.name);
    if (node.maintenance) facts.obstacle = msg::update::node_in_maintenance(node.name);
    for (const auto& [id, where] : running) {
      const auto& holders = where.promoted.empty() ? where.active : where.promoted;
      if (holders.size() == 1 && *holders.begin() == node.name) ++out.services;
      if (const auto defect = defects.find(id, node.name); defect && is_blocked(defect))
        out.defect = msg::update::takeover_failed(id, node.name, defect->reason);
    }
  }
}

}  // namespace

forecast::Running only_services(forecast::Running running, const Services& services) {
  // With two nodes, a fence device that avoids its own target stops during every drain.
  std::erase_if(running, [&](const auto& one) {
    return !services.contains(one.first) || services.at(one.first).is_fence_device;
  });
  return running;
}

Strings moves_between(const forecast::Running& before, const forecast::Running& after) {
  Strings moves;
  for (const auto& [id, from] : before) {
    const auto role = from.promoted.empty() ? &forecast::Locations::active : &forecast::Locations::promoted;
    const auto to = after.find(id);
    // A further instance of a clone is not a move.
    if (to == after.end() || std::ranges::includes(to->second.*role, from.*role)) continue;
    for (const auto& target : to->second.*role)
      if (!(from.*role).contains(target)) moves.push_back(fmt::format("{} to {}", id, target));
  }
  return moves;
}

ClusterFacts read_facts(const cib::Document& document, const forecast::Conditions& conditions) {
  const auto cluster = scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset);
  auto running = forecast::running_in(cluster);
  ClusterFacts facts{.services = read_services(cluster, running)};
  running = only_services(std::move(running), facts.services);
  read_nodes(cluster, forecast::KnownDefects(document, conditions.now), running, facts);
  for (const auto& instance : forecast::active_instances(cluster)) {
    if (facts.nodes.contains(instance.host)) facts.nodes[instance.host].is_empty = false;
    if (instance.is_running && facts.services.contains(instance.primitive)) ++facts.services[instance.primitive].active;
    if (!instance.is_managed && facts.obstacle.empty())
      facts.obstacle = msg::update::unmanaged(instance.primitive, instance.host);
  }
  for (const auto& mirror : takeover::mirrors(cluster))
    if (!mirror.warning().empty()) facts.mirror_problem = msg::mirror::not_ready(mirror.summary());
  if (!cluster.quorum && facts.obstacle.empty()) facts.obstacle = msg::update::no_quorum();
  if (cluster.options.maintenance) facts.obstacle = msg::update::cluster_in_maintenance();
  for (const auto& one : cluster.fail_counts)
    if (one.count.value > 0)
      facts.failures.push_back({std::string(cluster.resources[one.resource].id),
                                std::string(cluster.nodes[one.node].name),
                                fmt::format("{} {} {}", one.attribute, one.count.value, one.last.seconds)});
  facts.assess = std::bind_front(assess_drain, std::cref(document), conditions, std::move(running));
  return facts;
}

}  // namespace relevo::cli::update
