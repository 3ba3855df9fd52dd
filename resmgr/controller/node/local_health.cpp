// Derives the role of each local instance from its results, and combines the roles for groups and clones.
#include "resmgr/controller/node/local_health.hpp"

#include <algorithm>

#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::controller {
namespace {

using CheckKind = model::HealthCheck::Kind;

/// Reading the cluster state is slow in a large cluster, so status updates cause it at most once in this time.
constexpr Duration node_state_lifetime = 500ms;

/// Adds the resources below `parent` to `index`, and returns all their primitives.
std::vector<std::string> index_primitives(const pugi::xml_node& parent,
                                          std::map<std::string, std::vector<std::string>>& index) {
  std::vector<std::string> all;
  for (const auto& element : parent.children()) {
    const std::string_view kind = element.name();
    if (kind != "primitive" && kind != "group" && kind != "clone" && kind != "master" && kind != "bundle") continue;
    const std::string id = element.attribute("id").value();
    auto own = kind == "primitive" ? std::vector{id} : index_primitives(element, index);
    all.insert(all.end(), own.begin(), own.end());
    index[id] = std::move(own);
  }
  return all;
}

}  // namespace

void LocalHealth::on_result(const executor::OperationResult& result) {
  const auto& operation = result.operation;
  const auto& task = operation.task;
  if (executor::is_fence_call(operation) || !is_recorded(task)) return;
  if (task == "monitor" && result.status == model::OpStatus::cancelled) return;
  // A degraded resource still serves its clients.
  const bool is_degraded = result.rc == model::ocf_degraded || result.rc == model::ocf_degraded_promoted;
  const bool is_healthy =
      result.status == model::OpStatus::done && model::means_running(result.rc) && (is_degraded || !is_failure(result));
  if (!is_healthy || task == "stop" || task == "migrate_to") {
    roles_.erase(operation.resource);
  } else if (task == "promote" || model::means_promoted(result.rc)) {
    roles_[operation.resource] = CheckKind::promoted;
  } else if (!task.starts_with("reload")) {
    roles_[operation.resource] = operation.meta.contains("promoted_max") ? CheckKind::unpromoted : CheckKind::started;
  }
}

void LocalHealth::invalidate() {
  primitives_version_.reset();
  node_state_.reset();
}

bool LocalHealth::serves(const std::string& primitive, CheckKind role, const LocalHistory& history) const {
  const auto matches = [&](const auto& entry) {
    const auto& instance = entry.first;
    // The history records an operation before the executor receives it, so the check fails before the agent runs.
    for (const auto* task : {"stop", "demote", "migrate_to"})
      if (history.is_in_flight(instance, task)) return false;
    if (role == CheckKind::unpromoted && history.is_in_flight(instance, "promote")) return false;
    return role == CheckKind::started || role == entry.second;
  };
  if (const auto found = roles_.find(primitive); found != roles_.end()) return matches(*found);
  // The instances of a unique clone are named ID:0, ID:1, and so on. The character ';' follows ':'.
  return std::any_of(roles_.lower_bound(primitive + ":"), roles_.lower_bound(primitive + ";"), matches);
}

const std::vector<std::string>* LocalHealth::primitives_in(const std::string& id, const cib::Document& cib) {
  auto version = cib.version();
  version.num_updates = 0;
  if (primitives_version_ != version) {
    primitives_version_ = version;
    primitives_.clear();
    index_primitives(cib.section("resources"), primitives_);
  }
  const auto found = primitives_.find(id);
  return found == primitives_.end() ? nullptr : &found->second;
}

bool LocalHealth::is_cache_current(const cib::Document& cib) const {
  if (primitives_version_ != on_disk(cib.version())) return true;
  std::map<std::string, std::vector<std::string>> fresh;
  index_primitives(cib.section("resources"), fresh);
  return fresh == primitives_;
}

bool LocalHealth::is_node_available(const NodeView& node, Instant now, WallTime wall) {
  if (node.in_safe_mode) return false;
  const auto version = node.replica.cib().version();
  if (node_state_ && node_state_->version.epoch == version.epoch) {
    const bool is_current =
        node_state_->version == version && (!node_state_->changes_at || wall < *node_state_->changes_at);
    if (is_current || now < node_state_->read_at + node_state_lifetime) return node_state_->is_available;
  }
  const auto cluster = scheduler::read_cluster_state(node.replica.cib(), wall, node.utc_offset);
  node_state_ = NodeState{version, now, cluster.changes_at};
  if (const auto index = scheduler::find_node(cluster, node.name())) {
    const auto& own = cluster.nodes[*index];
    node_state_->is_available = own.online && !own.standby && !own.shutdown && !own.unclean;
  }
  return node_state_->is_available;
}

model::Health LocalHealth::check(const model::HealthCheck& check, Conditions conditions, const NodeView& node,
                                 Instant now, WallTime wall) {
  const auto result = [](bool is_ok) { return is_ok ? model::Health::ok : model::Health::unavailable; };
  if (!node.membership.is_connected() || conditions.is_paused) return model::Health::unavailable;
  if (check.kind == CheckKind::live) return model::Health::ok;
  const bool is_quorate = node.replica.quorum().quorate && !node.has_lost_cluster();
  if (check.kind == CheckKind::quorum) return result(is_quorate);
  // Before its first sync, the process knows neither the current configuration nor what the other nodes run.
  if (!node.sync.was_synced()) return model::Health::unavailable;
  if (check.kind == CheckKind::node)
    return result(is_quorate && !conditions.is_leaving && is_node_available(node, now, wall));
  const auto* primitives = primitives_in(check.resource, node.replica.cib());
  if (primitives == nullptr) return model::Health::unknown;
  return result(!conditions.is_cut_off && !primitives->empty() &&
                std::ranges::all_of(*primitives, [&](const auto& id) { return serves(id, check.kind, node.local); }));
}

}  // namespace relevo::controller
