// Derives the displayed state of nodes and resource instances, and formats the cluster status as nested lists.
#include "resmgr/status/pacemaker/status_text.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"

namespace relevo::status::pacemaker {
namespace {

using namespace scheduler;

std::string_view word(Role role, bool promotable) {
  switch (role) {
    case Role::promoted:
      return "Promoted";
    case Role::unpromoted:
      return "Unpromoted";
    case Role::started:
      return promotable ? "Unpromoted" : "Started";
    default:
      return "Stopped";
  }
}

std::string_view word(AgentTask pending) {
  switch (pending) {
    case AgentTask::start:
      return "Starting";
    case AgentTask::stop:
      return "Stopping";
    case AgentTask::promote:
      return "Promoting";
    case AgentTask::demote:
      return "Demoting";
    case AgentTask::migrate_to:
    case AgentTask::migrate_from:
      return "Migrating";
    case AgentTask::monitor:
      return "Monitoring";
    default:
      return {};
  }
}

bool is_promotable(const ClusterState& cluster, ResourceIndex resource) {
  return cluster.resources[resource].has_roles();
}

/// Returns whether the node is unclean because it or its cluster process is unreachable.
/// The FenceCause values from `left_membership` to `never_seen` are the membership failures.
bool is_lost(const Node& node) {
  return node.unclean &&
         (!node.online || (node.fence_cause != FenceCause::none && node.fence_cause <= FenceCause::never_seen));
}

// ---- nodes

/// The state of a node as Pacemaker displays it, such as `online` or `UNCLEAN (offline)`.
struct NodeState {
  std::string_view text;
  LineStyle style = LineStyle::plain;
  bool can_be_summarized = false;  ///< the node is simply online or offline
};

NodeState node_state(const ClusterState& cluster, NodeIndex at, bool has_resources) {
  constexpr NodeState online{"online", LineStyle::plain, true}, offline{"OFFLINE", LineStyle::bad, true};
  const auto& node = cluster.nodes[at];
  // A node that will be fenced only because of a lost ticket keeps its normal state.
  if (is_unclean(node) && node.fence_cause != FenceCause::ticket_lost)
    return {node.pending  ? "UNCLEAN (pending)"
            : node.online ? "UNCLEAN (online)"
                          : "UNCLEAN (offline)",
            LineStyle::bad};
  // With fencing disabled, nothing stops the resources that a lost cluster process has left running.
  if (!node.online && node.fence_cause == FenceCause::controller_down) return {"UNCLEAN (offline)", LineStyle::bad};
  if (node.pending) return {"pending"};
  if (!node.online) {
    // A node without a status entry is shown as plain OFFLINE, even if it is set to standby or maintenance.
    if (!node.seen || (!node.standby && !node.maintenance)) return offline;
    return {node.standby ? "OFFLINE (standby)" : "OFFLINE (maintenance)", LineStyle::bad};
  }
  if (node.standby_by_failure) return {"standby (on-fail)", LineStyle::warning};
  if (node.standby) return {has_resources ? "standby (with active resources)" : "standby", LineStyle::warning};
  return node.maintenance ? NodeState{"maintenance", LineStyle::warning} : online;
}

std::string_view node_kind_prefix(NodeKind kind) {
  return kind == NodeKind::cluster ? "" : kind == NodeKind::remote ? "Remote" : "Guest";
}

/// Returns the display name of a node. A guest or bundle node with an active connection is shown as `NAME@HOST`.
std::string node_name(const ClusterState& cluster, const Node& node) {
  if (node.kind == NodeKind::cluster || node.kind == NodeKind::remote || !node.connection)
    return std::string(node.name);
  const auto& connection = cluster.instances[*node.connection];
  if (connection.active.empty()) return std::string(node.name);
  return fmt::format("{}@{}", node.name, cluster.nodes[cluster.histories[connection.active.front()].node].name);
}

/// Returns the node list. Nodes that are simply online or offline are summarized in one line for each kind and state.
StatusLines node_items(const ClusterState& cluster, const std::vector<std::size_t>& running, std::size_t depth) {
  StatusLines lines;
  std::array<std::array<std::vector<std::string>, 2>, 3> plain;  // by kind, online first
  for (std::uint32_t i = 0; i < cluster.nodes.size(); ++i) {
    const auto& node = cluster.nodes[NodeIndex(i)];
    const auto state = node_state(cluster, NodeIndex(i), running[i] > 0);
    const auto health = health_status(cluster, node);
    const auto kind = node.kind == NodeKind::cluster ? 0U : node.kind == NodeKind::remote ? 1U : 2U;
    if (state.can_be_summarized && health.empty()) {
      plain[kind][node.online ? 0 : 1].emplace_back(node.name);
      continue;
    }
    const auto name = node_name(cluster, node);
    auto text = fmt::format("{}Node {}: {}", node_kind_prefix(node.kind), name, state.text);
    if (!health.empty()) text += fmt::format(" (health is {})", health);
    lines.push_back({LineKind::item, depth, std::move(text), state.style, {name}});
  }
  for (const auto& [kind, name] : {std::pair{0U, ""}, std::pair{1U, "Remote"}, std::pair{2U, "Guest"}})
    for (const auto online : {true, false}) {
      const auto& names = plain[kind][online ? 0 : 1];
      // Offline guest nodes are omitted, because the state of their container resource already shows that.
      if (!names.empty() && (online || kind != 2))
        lines.push_back(node_list_item(depth, fmt::format("{}{}:", name, online ? "Online" : "OFFLINE"), names,
                                       online ? LineStyle::good : LineStyle::bad));
    }
  return lines;
}

/// Returns the number of active instances on each node.
std::vector<std::size_t> running_on(const ClusterState& cluster) {
  std::vector<std::size_t> running(cluster.nodes.size());
  for (const auto& instance : cluster.instances)
    for (const auto record : instance.active) ++running[cluster.histories[record].node.value];
  return running;
}

void put_attributes(std::string& out, const ClusterState& cluster) {
  out += "\n  * Node Attributes:\n";
  for (const auto& node : cluster.nodes) {
    std::string lines;
    for (const auto& [name, value] : node.attributes) {
      const bool is_hidden = name.starts_with('#') || name.starts_with("fail-count-") ||
                             name.starts_with("last-failure-") || name == "standby" || name == "maintenance" ||
                             name == "shutdown" || name == "terminate";
      if (!is_hidden && node.online)
        fmt::format_to(std::back_inserter(lines), "      * {:<32}\t: {:<10}\n", name, value);
    }
    if (!lines.empty()) fmt::format_to(std::back_inserter(out), "    * Node: {}:\n{}", node.name, lines);
  }
}

void put_failcounts(std::string& out, const ClusterState& cluster) {
  out += "\n  * Migration Summary:\n";
  for (std::uint32_t i = 0; i < cluster.nodes.size(); ++i) {
    std::string lines;
    for (const auto& count : cluster.fail_counts) {
      if (count.node != NodeIndex(i)) continue;
      const auto& resource = cluster.resources[count.resource];
      fmt::format_to(std::back_inserter(lines), "      * {}: migration-threshold={} fail-count={}\n",
                     count.number ? fmt::format("{}:{}", resource.id, *count.number) : std::string(resource.id),
                     resource.options.migration_threshold.value, to_string(count.count));
    }
    if (!lines.empty())
      fmt::format_to(std::back_inserter(out), "    * Node: {}:\n{}", cluster.nodes[NodeIndex(i)].name, lines);
  }
}

}  // namespace

LineStyle role_style(std::string_view role) {
  return role == word(Role::started, false) || role == word(Role::promoted, true) ? LineStyle::good : LineStyle::plain;
}

bool is_unclean(const Node& node) { return node.unclean || node.fence_cause == FenceCause::may_be_active; }

std::string_view health_status(const ClusterState& cluster, const Node& node) {
  if (cluster.options.health == Health::none) return {};
  std::string_view worst;
  for (const auto& attribute : node.attributes) {
    if (!attribute.name.starts_with("#health")) continue;
    const auto value = to_lower(attribute.value);
    if (value == "red" || attribute.value.starts_with('-')) return "RED";
    if (value == "yellow" || value == "0") worst = "YELLOW";
  }
  return worst;
}

std::string agent_name(const Resource& resource) {
  if (resource.provider.empty()) return fmt::format("{}:{}", resource.agent_class, resource.type);
  return fmt::format("{}:{}:{}", resource.agent_class, resource.provider, resource.type);
}

std::string_view shown_name(const ClusterState& cluster, InstanceIndex instance) {
  return cluster.instances[instance].history_name;
}

namespace {

/// Returns whether the instance is the virtual machine or container of a guest node.
/// Such an instance fails together with its host, regardless of its last operation result.
bool is_guest_container(const ClusterState& cluster, InstanceIndex at) {
  return std::any_of(cluster.nodes.begin(), cluster.nodes.end(),
                     [&](const Node& node) { return node.container == at; });
}

}  // namespace

InstanceState state_of(const ClusterState& cluster, InstanceIndex at) {
  const auto& instance = cluster.instances[at];
  const auto& resource = cluster.resources[instance.resource];
  const bool promotable = is_promotable(cluster, instance.resource);
  InstanceState state;
  state.role = "Stopped";
  state.lock = instance.lock;
  state.orphan = resource.orphan || instance.surplus ||
                 (resource.clone.max > 0 && resource.parent && instance.number >= resource.clone.max);
  state.disabled = resource.options.target_role == Role::stopped;
  state.managed = is_managed(cluster, at);
  state.maintenance = resource.options.maintenance;
  Role best = Role::stopped;
  for (const auto index : instance.active) {
    const auto& record = cluster.histories[index];
    state.nodes.push_back(record.node);
    best = std::max(best, record.role);
    const auto& node = cluster.nodes[record.node];
    // Earlier failures on a lost node are not shown, because fencing the node recovers the resource.
    const bool failed = is_lost(node) ? !node.online && is_guest_container(cluster, at) : record.failed();
    if (failed) state.failed = true;
    if (record.failure && !record.failed()) state.failure_ignored = true;
    if (failed && record.response == OnFail::block) state.blocked = true;
    if (state.pending.empty()) state.pending = word(record.pending);
    state.unclean = state.unclean || (is_unclean(node) && !node.online);
    if (cluster.nodes[record.node].maintenance) state.maintenance = true;
  }
  if (!state.nodes.empty()) state.role = word(best, promotable);
  if (state.nodes.size() > 1 && resource.options.multiple_active == MultipleActive::block) state.blocked = true;
  // For a stopped top-level primitive, the history may show why it cannot run, or that a failure was ignored.
  if (!state.nodes.empty() || resource.parent) return state;
  for (const auto index : resource.histories) {
    const auto& record = cluster.histories[index];
    const auto problem = problem_of(cluster, record);
    if (!problem.empty()) state.problem = problem;
    if (!record.failure || !problem.empty()) continue;
    state.failed = state.failed || record.response == OnFail::restart_container;
    state.failure_ignored =
        state.failure_ignored || record.response == OnFail::restart_container || record.response == OnFail::ignore;
  }
  return state;
}

Counts count_instances(const ClusterState& cluster) {
  Counts counts;
  for (std::uint32_t i = 0; i < cluster.instances.size(); ++i) {
    const auto state = state_of(cluster, InstanceIndex(i));
    if (state.orphan) continue;
    ++counts.all;
    if (state.disabled) ++counts.disabled;
    if (state.blocked) ++counts.blocked;
  }
  return counts;
}

StatusLines node_lines(const ClusterState& cluster) { return node_items(cluster, running_on(cluster), 1); }

StatusLines resource_status(const ClusterState& cluster, ResourceIndex resource, bool inactive) {
  const auto inner = primitives_of(cluster, resource);
  const auto runs = [&](ResourceIndex primitive) {
    const auto& instances = cluster.resources[primitive].instances;
    return std::any_of(instances.begin(), instances.end(),
                       [&](InstanceIndex one) { return !cluster.instances[one].active.empty(); });
  };
  if (!inactive && std::none_of(inner.begin(), inner.end(), runs)) return {};
  StatusLines lines;
  put_resource(lines, cluster, resource, 1, inactive);
  return lines;
}

std::vector<std::string> resource_lines(const ClusterState& cluster, ResourceIndex resource, bool inactive) {
  std::vector<std::string> texts;
  for (const auto& line : resource_status(cluster, resource, inactive)) texts.push_back(plain_text(line));
  return texts;
}

std::string status_text(const ClusterState& cluster, const StatusOptions& options) {
  StatusLines resources;
  for (std::uint32_t i = 0; i < cluster.resources.size(); ++i)
    if (!cluster.resources[ResourceIndex(i)].parent && cluster.resources[ResourceIndex(i)].part == BundlePart::none)
      put_resource(resources, cluster, ResourceIndex(i), 2, true);
  auto out = "  * Node List:\n" + plain_text(node_items(cluster, running_on(cluster), 2));
  out += "\n  * Full List of Resources:\n" + plain_text(resources);
  if (options.attributes) put_attributes(out, cluster);
  if (options.failcounts) put_failcounts(out, cluster);
  return out;
}

}  // namespace relevo::status::pacemaker
