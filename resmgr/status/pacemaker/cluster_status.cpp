// Builds the nodes, resources and fail counts of the status model. operation_history.cpp adds the operations.
#include "resmgr/status/pacemaker/cluster_status.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/model/feature_set.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/status/pacemaker/instance_state.hpp"
#include "resmgr/status/pacemaker/operation_history.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"

namespace relevo::status {
namespace {

using scheduler::ClusterState;
using scheduler::InstanceIndex;
using scheduler::NodeIndex;
using scheduler::NodeKind;
using scheduler::Resource;
using scheduler::ResourceIndex;
using scheduler::ResourceKind;

// ---- nodes

/// Returns the worst of the node's health attributes. See NodeLine::health.
std::string_view health_color(const ClusterState& cluster, const scheduler::Node& node) {
  if (cluster.options.health == scheduler::Health::none) return {};
  std::string_view worst;
  for (const auto& attribute : node.attributes) {
    if (!attribute.name.starts_with("#health")) continue;
    const auto value = to_lower(attribute.value);
    if (value == "red" || attribute.value.starts_with('-')) return "RED";
    if (value == "yellow" || value == "0") worst = "YELLOW";
  }
  return worst;
}

NodeLine read_node(const ClusterState& cluster, const scheduler::Node& node) {
  NodeLine line;
  line.name = node.name;
  line.id = node.id;
  line.kind = node.kind;
  if (node.container) line.container = cluster.instances[*node.container].name;
  if (node.connection && (node.kind == NodeKind::guest || node.kind == NodeKind::bundle))
    if (const auto& active = cluster.instances[*node.connection].active; !active.empty())
      line.host = cluster.nodes[cluster.histories[active.front()].node].name;
  line.health = health_color(cluster, node);
  line.fence_cause = node.fence_cause;
  line.online = node.online;
  line.standby = node.standby;
  line.maintenance = node.maintenance;
  line.pending = node.pending;
  line.unclean = node.unclean;
  line.shutdown = node.shutdown;
  line.standby_by_failure = node.standby_by_failure;
  line.seen = node.seen;
  line.is_dc = node.is_dc;
  line.may_run_resources = pacemaker::is_unclean(node);
  if (node.online && node.kind == NodeKind::cluster)
    line.feature_set = scheduler::value_of(node.attributes, "#feature-set").value_or(model::feature_set);
  for (const auto& [name, value] : node.attributes)
    if (!name.starts_with('#') && !name.starts_with("fail-count-") && !name.starts_with("last-failure-"))
      line.attributes.emplace_back(name, value);
  return line;
}

void add_nodes(ClusterStatus& status, const ClusterState& cluster) {
  status.nodes.reserve(cluster.nodes.size());
  for (const auto& node : cluster.nodes) status.nodes.push_back(read_node(cluster, node));
  for (const auto& instance : cluster.instances)
    for (const auto history : instance.active) ++status.nodes[cluster.histories[history].node.value].resources_running;
}

void add_expected_ping_scores(ClusterStatus& status, const ClusterState& cluster) {
  for (const auto instance : cluster.instances.indexes()) {
    const auto type = cluster.resources[cluster.instances[instance].resource].type;
    if (type != "ping" && type != "pingd") continue;
    for (const auto history : cluster.instances[instance].active) {
      const auto node = cluster.histories[history].node;
      const auto parameters = scheduler::parameters(cluster, instance, node);
      const auto parameter = [&](const char* name) { return scheduler::value_of(parameters, name); };
      const auto multiplier = model::parse_score(parameter("multiplier").value_or("1")).value_or(model::Score(1));
      status.nodes[node.value].expected_ping_scores.emplace(
          parameter("name").value_or("pingd"),
          std::ssize(words(parameter("host_list").value_or(""))) * multiplier.value);
    }
  }
}

// ---- resources

/// Appends resources and their members to ClusterStatus::resources and ClusterStatus::collections.
class ResourceStatusReader {
 public:
  /// `with_configured_roles` also sets ResourceCommon::configured_target_role, which evaluates all meta attributes.
  ResourceStatusReader(ClusterStatus& status, const ClusterState& cluster, bool with_configured_roles)
      : status_(status), cluster_(cluster), with_configured_roles_(with_configured_roles) {}

  void add(ResourceIndex at) {
    const Resource& resource = cluster_.resources[at];
    if (resource.kind == ResourceKind::primitive)
      for (const auto instance : resource.instances) add_instance(instance);
    else if (resource.kind == ResourceKind::group)
      add_group(at, 0);
    else
      add_clone_or_bundle(at);
  }

 private:
  /// Sets the members of `line` that are read in the same way for all kinds of resources.
  void set_common(ResourceCommon& line, ResourceIndex at) const {
    line.inside = inside_;
    line.position = status_.resources.size() + status_.collections.size();
    line.target_role = cluster_.resources[at].options.target_role;
    line.disabled = line.target_role == scheduler::Role::stopped;
    if (!with_configured_roles_) return;
    if (const auto part = cluster_.resources[at].part;
        part == scheduler::BundlePart::none || part == scheduler::BundlePart::content)
      line.description = xml::attribute_or(cluster_.resources[at].element, "description");
    for (const auto& [name, value] : scheduler::meta_attributes(cluster_, at))
      if (name == "target-role") line.configured_target_role = value;
  }

  void add_instance(InstanceIndex at) {
    const auto& instance = cluster_.instances[at];
    const Resource& resource = cluster_.resources[instance.resource];
    if (resource.orphan && instance.active.empty()) return;
    const auto state = pacemaker::state_of(cluster_, at);
    ResourceLine line;
    set_common(line, instance.resource);
    line.id = instance.history_name;
    line.managed = state.managed;
    line.maintenance = state.maintenance;
    line.agent = pacemaker::agent_name(resource);
    line.role = state.role;
    for (const auto node : state.nodes) line.nodes.emplace_back(cluster_.nodes[node].name);
    line.monitor_pending = state.pending == "Monitoring";
    if (!line.monitor_pending) line.pending = state.pending;
    line.problem = state.problem;
    if (state.lock) line.locked_to = cluster_.nodes[*state.lock].name;
    line.number = instance.number;
    line.part = resource.part;
    line.blocked = state.blocked;
    line.failed = state.failed;
    line.failure_ignored = state.failure_ignored;
    line.orphaned = state.orphan;
    line.unclean = state.unclean;
    status_.resources.push_back(std::move(line));
  }

  /// Appends a collection. The following resources are its members, until `inside_` is popped.
  CollectionLine& open_collection(ResourceIndex at) {
    const Resource& resource = cluster_.resources[at];
    CollectionLine line;
    set_common(line, at);
    line.id = resource.id;
    line.managed = resource.options.managed;
    line.maintenance = resource.options.maintenance;
    line.kind = resource.kind == ResourceKind::group   ? "group"
                : resource.kind == ResourceKind::clone ? "clone"
                                                       : "bundle";
    line.members = resource.kind == ResourceKind::group ? resource.children.count : resource.clone.max;
    line.unique = resource.clone.unique;
    line.promotable = resource.clone.promotable;
    inside_.push_back(status_.collections.size());
    return status_.collections.emplace_back(std::move(line));
  }

  /// Appends the instance of a primitive that has this number, if there is one.
  void add_numbered(ResourceIndex primitive, std::uint32_t number) {
    if (const auto instances = cluster_.resources[primitive].instances; number < instances.count)
      add_instance(instances[number]);
  }

  /// `number` is the instance number if the group is cloned, and otherwise 0.
  void add_group(ResourceIndex at, std::uint32_t number) {
    const Resource& group = cluster_.resources[at];
    auto& line = open_collection(at);
    if (group.parent) line.id += fmt::format(":{}", number);
    const auto first = status_.resources.size();
    for (const auto member : group.children) add_numbered(member, number);
    for (auto i = first; i < status_.resources.size(); ++i)
      if (status_.resources[i].nodes.empty()) ++line.inactive_members;
    inside_.pop_back();
  }

  /// The members are sorted by instance number, so the parts of one bundle replica are consecutive.
  void add_clone_or_bundle(ResourceIndex at) {
    const Resource& resource = cluster_.resources[at];
    const auto primitives = scheduler::primitives_of(cluster_, at);
    if (auto& line = open_collection(at); resource.kind == ResourceKind::bundle) {
      set_container(line, resource);
    } else if (!resource.children.empty()) {
      const Resource& cloned = cluster_.resources[resource.children[0]];
      line.cloned_id = cloned.id;
      if (!line.unique) line.inactive_nodes = inactive_nodes(cloned, primitives);
    }
    std::uint32_t count = 0;
    for (const auto primitive : primitives) count = std::max(count, cluster_.resources[primitive].instances.count);
    for (std::uint32_t number = 0; number < count; ++number)
      for (const auto child : resource.children) {
        if (cluster_.resources[child].kind == ResourceKind::group)
          add_group(child, number);
        else
          add_numbered(child, number);
      }
    inside_.pop_back();
  }

  void set_container(CollectionLine& line, const Resource& bundle) const {
    for (const auto part : bundle.children)
      if (cluster_.resources[part].part == scheduler::BundlePart::container) line.has_container = true;
    for (const auto child : bundle.element.children())
      if (const auto image = xml::attribute(child, "image"); image && line.image.empty()) {
        line.image = *image;
        line.container_type = child.name();
      }
  }

  /// Returns the nodes on which none of the primitives of a clone is active. Bundle nodes cannot run clones.
  [[nodiscard]] std::vector<InactiveNode> inactive_nodes(const Resource& cloned,
                                                         const std::vector<ResourceIndex>& primitives) const {
    std::vector<bool> has_instance(cluster_.nodes.size());
    for (const auto primitive : primitives)
      for (const auto instance : cluster_.resources[primitive].instances)
        for (const auto history : cluster_.instances[instance].active)
          has_instance[cluster_.histories[history].node.value] = true;
    std::vector<InactiveNode> nodes;
    for (const auto node : cluster_.nodes.indexes())
      if (!has_instance[node.value] && cluster_.nodes[node].kind != NodeKind::bundle)
        nodes.push_back({std::string(cluster_.nodes[node].name), std::string(problem_on(cloned, node))});
    return nodes;
  }

  /// Returns why the resource cannot run on the node. The result is empty for a group, which has no history.
  [[nodiscard]] std::string_view problem_on(const Resource& resource, NodeIndex node) const {
    for (const auto at : resource.histories)
      if (const auto& history = cluster_.histories[at]; history.node == node && !scheduler::is_active(history.role))
        return pacemaker::problem_of(cluster_, history);
    return {};
  }

  ClusterStatus& status_;
  const ClusterState& cluster_;
  bool with_configured_roles_;
  std::vector<std::size_t> inside_;  ///< The open collections, with the outermost first.
};

/// The counts include the implicit connections of guest nodes, which have no line in the status.
void count_instances(ClusterStatus& status, const ClusterState& cluster) {
  for (const auto instance : cluster.instances.indexes()) {
    const auto state = pacemaker::state_of(cluster, instance);
    if (state.orphan) continue;
    ++status.instances;
    if (state.disabled) ++status.disabled;
    if (state.blocked) ++status.blocked;
  }
}

// ---- fail counts

FailLine read_fail_count(const ClusterState& cluster, const scheduler::FailCount& count) {
  const Resource& resource = cluster.resources[count.resource];
  return {std::string(cluster.nodes[count.node].name),
          model::format_instance_name(resource.id, count.number),
          model::to_string(count.count),
          std::to_string(resource.options.migration_threshold.value),
          count.last.seconds,
          resource.orphan};
}

void add_fail_counts(ClusterStatus& status, const ClusterState& cluster) {
  auto counts = cluster.fail_counts;
  std::stable_sort(counts.begin(), counts.end(), [](const auto& a, const auto& b) { return a.node < b.node; });
  std::map<std::tuple<NodeIndex, ResourceIndex, std::optional<std::uint32_t>>, scheduler::FailCount> totals;
  for (const auto& count : counts) {
    status.operation_fail_counts.push_back(read_fail_count(cluster, count));
    if (count.count == model::Score(0)) continue;
    const auto [entry, is_first] = totals.try_emplace({count.node, count.resource, count.number}, count);
    if (is_first) continue;
    entry->second.count = entry->second.count + count.count;
    entry->second.last = std::max(entry->second.last, count.last);
  }
  for (const auto& [key, total] : totals) status.fail_counts.push_back(read_fail_count(cluster, total));
}

ClusterStatus read_status(const ClusterState& cluster, bool with_configured_roles) {
  ClusterStatus status;
  add_nodes(status, cluster);
  status.resources.reserve(cluster.instances.size());
  ResourceStatusReader reader(status, cluster, with_configured_roles);
  for (const auto at : cluster.resources.indexes())
    if (!cluster.resources[at].parent && cluster.resources[at].part == scheduler::BundlePart::none) reader.add(at);
  count_instances(status, cluster);
  add_fail_counts(status, cluster);
  return status;
}

}  // namespace

ClusterStatus read_basic_status(const ClusterState& cluster) { return read_status(cluster, false); }

ClusterStatus read_full_status(const ClusterState& cluster, const cib::Document& document) {
  auto status = read_status(cluster, true);
  const auto status_section = document.section("status");
  for (auto& node : status.nodes) {
    const auto state = status_section.find_child_by_attribute("node_state", "uname", node.name.c_str());
    node.expected_up = cib::read_membership(state).is_expected;
  }
  add_expected_ping_scores(status, cluster);
  add_operation_history(status, cluster, status_section);
  std::stable_sort(status.nodes.begin(), status.nodes.end(),
                   [](const auto& a, const auto& b) { return natural_less(a.name, b.name); });
  return status;
}

ClusterStatus read_resource_status(const ClusterState& cluster, ResourceIndex resource) {
  ClusterStatus status;
  ResourceStatusReader(status, cluster, false).add(resource);
  return status;
}

const NodeLine* ClusterStatus::node_named(std::string_view name) const {
  for (const auto* list : {&nodes, &hidden_nodes})
    for (const auto& node : *list)
      if (node.name == name) return &node;
  return nullptr;
}

std::vector<const ResourceLine*> ClusterStatus::resources_on(const std::string& node) const {
  std::map<std::string_view, std::size_t> order;
  for (const auto& line : history)
    if (line.node == node) order.emplace(line.resource, order.size());
  std::vector<const ResourceLine*> active;
  for (const auto& line : resources)
    if (std::find(line.nodes.begin(), line.nodes.end(), node) != line.nodes.end()) active.push_back(&line);
  std::stable_sort(active.begin(), active.end(),
                   [&](const auto* a, const auto* b) { return order[a->id] < order[b->id]; });
  return active;
}

bool ResourceTree::is_fully_active() const {
  return instance != nullptr ? is_active() : std::ranges::all_of(members, &ResourceTree::is_fully_active);
}

bool ResourceTree::has_instance() const {
  return instance != nullptr || std::ranges::any_of(members, &ResourceTree::has_instance);
}

bool ResourceTree::is_active() const {
  return instance != nullptr ? !instance->nodes.empty() : std::ranges::any_of(members, &ResourceTree::is_active);
}

std::vector<ResourceTree> resource_trees(const ClusterStatus& status) {
  std::vector<ResourceTree> trees;
  // Lines are added in display order, so the parent of a line is the last tree of each enclosing level.
  const auto siblings_of = [&trees](const ResourceCommon& line) -> std::vector<ResourceTree>& {
    auto* level = &trees;
    for (std::size_t depth = 0; depth < line.inside.size(); ++depth) level = &level->back().members;
    return *level;
  };
  auto instance = status.resources.begin();
  auto collection = status.collections.begin();
  while (instance != status.resources.end() || collection != status.collections.end()) {
    if (collection == status.collections.end() ||
        (instance != status.resources.end() && instance->position < collection->position)) {
      siblings_of(*instance).push_back({&*instance, nullptr, {}});
      ++instance;
    } else {
      siblings_of(*collection).push_back({nullptr, &*collection, {}});
      ++collection;
    }
  }
  return trees;
}

std::vector<Replica> replicas_of(const ResourceTree& bundle) {
  std::vector<Replica> replicas;
  for (const auto& member : bundle.members) {
    const auto* instance = member.instance;
    if (instance == nullptr) continue;
    if (replicas.empty() || replicas.back().number != instance->number) replicas.push_back({instance->number});
    auto& replica = replicas.back();
    if (instance->part == scheduler::BundlePart::address) replica.address = instance;
    if (instance->part == scheduler::BundlePart::content) replica.content = instance;
    if (instance->part == scheduler::BundlePart::container) replica.container = instance;
    if (instance->part == scheduler::BundlePart::connection) replica.connection = instance;
  }
  return replicas;
}

}  // namespace relevo::status
