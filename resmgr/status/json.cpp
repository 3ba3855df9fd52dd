// JSON of the cluster; see json.hpp.
#include "resmgr/status/json.hpp"

#include <nlohmann/json.hpp>

#include "resmgr/client/protocol.hpp"

namespace relevo::status {
namespace {

using nlohmann::json;

json node(const NodeLine& n) {
  return {{"name", n.name},       {"id", n.id},           {"online", n.online},     {"standby", n.standby},
          {"unclean", n.unclean}, {"pending", n.pending}, {"shutdown", n.shutdown}, {"maintenance", n.maintenance},
          {"dc", n.is_dc},        {"resources_running", n.resources_running}};
}

/// `failed` is always false, as in crm_mon's XML. The members show their own failures.
json collection(const CollectionLine& c) {
  return {{"kind", c.kind},       {"id", c.id},         {"managed", c.managed},       {"disabled", c.disabled},
          {"members", c.members}, {"unique", c.unique}, {"promotable", c.promotable}, {"failed", false}};
}

json resource(const ResourceLine& r) {
  return {{"id", r.id},           {"agent", r.agent},     {"role", r.role},       {"nodes", r.nodes},
          {"pending", r.pending}, {"managed", r.managed}, {"disabled", r.disabled}, {"blocked", r.blocked},
          {"failed", r.failed},   {"orphaned", r.orphaned}};
}

json failure(const FailedAction& f) {
  return {{"resource", f.resource}, {"node", f.node}, {"task", f.task}, {"interval_ms", f.interval_ms}, {"rc", f.rc},
          {"status", f.status}, {"at", f.at}, {"exit_reason", f.exit_reason}};
}

json node_watchdog(const cib::NodeWatchdog& w) {
  return {{"node", w.node}, {"state", w.state}, {"grade", w.grade}, {"disks", w.disks}, {"problem", w.problem}};
}

json readiness(const forecast::Readiness& r) {
  json out{{"resource", r.resource},
           {"node", r.node},
           {"target", r.target},
           {"verdict", takeover::verdict_name(r.verdict)},
           {"reason", r.noted_reason().text()}};
  if (!r.local_data.empty()) out["local_data"] = r.local_data;
  if (!r.comparison_notes.empty()) out["comparison_notes"] = texts_of(r.comparison_notes);
  return out;
}

template <class List, class Make>
json list_of(const List& list, const Make& make) {
  auto out = json::array();
  for (const auto& item : list) out.push_back(make(item));
  return out;
}

/// Each with the ids of what it is part of, the outermost first.
json resources_of(const ClusterView& cluster) {
  auto out = json::array();
  for (const auto& r : cluster.resources) {
    out.push_back(resource(r));
    out.back()["inside"] = list_of(r.inside, [&](std::size_t i) { return json(cluster.collections[i].id); });
  }
  return out;
}

}  // namespace

std::string nodes_json(const ClusterView& cluster) { return list_of(cluster.nodes, node).dump(2); }

std::string resources_json(const ClusterView& cluster) { return resources_of(cluster).dump(2); }

std::string failover_json(const std::vector<forecast::Readiness>& failover) {
  return list_of(failover, readiness).dump(2);
}

std::string to_json(const ClusterView& cluster, const std::vector<forecast::Readiness>* failover) {
  json out{{"format", 1},
                 {"cluster",
                  {{"name", cluster.cluster_name},
                   {"dc", cluster.dc},
                   {"quorate", cluster.quorate},
                   {"quorum_reason", cluster.quorum_reason.text()},
                   {"fencing_enabled", cluster.fencing_enabled},
                   {"fence_device", cluster.has_fence_device},
                   {"maintenance_mode", cluster.maintenance_mode}}},
                 {"nodes", list_of(cluster.nodes, node)},
                 {"collections", list_of(cluster.collections, collection)},
                 {"resources", resources_of(cluster)},
                 {"failures", list_of(cluster.failed, failure)},
                 {"fences", list_of(cluster.fences, [](const resmgr::Fence& f) { return resmgr::to_json(f); })},
                 {"moved", cluster.moved},
                 {"warnings", texts_of(cluster.warnings)},
                 {"safety_warnings", texts_of(cluster.safety_warnings)}};
  if (!cluster.watchdogs.empty()) out["watchdogs"] = list_of(cluster.watchdogs, node_watchdog);
  if (!cluster.local_data.empty()) out["local_data"] = cluster.local_data;
  if (!cluster.comparison_notes.empty()) out["comparison_notes"] = texts_of(cluster.comparison_notes);
  for (const auto& [service, nodes] : cluster.file_revisions) out["file_revisions"][service] = file_sync::to_json(nodes);
  for (const auto& one : cluster.mirrors) out["mirrors"].push_back(takeover::to_json(one));
  if (failover != nullptr) out["failover"] = list_of(*failover, readiness);
  return out.dump(2);
}

}  // namespace relevo::status
