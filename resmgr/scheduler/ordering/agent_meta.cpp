// None of these variables is part of a digest, so a change here restarts no resource.
#include "resmgr/scheduler/ordering/agent_meta.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"

namespace relevo::scheduler {

Attributes instance_meta(const ClusterState& cluster, const Instance& instance, bool notifies) {
  const Resource& resource = cluster.resources[instance.resource];
  Attributes meta;
  const auto put = [&](const char* name, const auto& value) { meta.emplace_back(name, fmt::format("{}", value)); };
  // The history records this with the stop. Otherwise the next plan would start the resource again.
  if (resource.options.multiple_active == MultipleActive::stop_only && instance.runs_twice())
    put("multiple_active", "stop_only");
  if (!resource.options.remote_node.empty()) put("remote_node", resource.options.remote_node);
  if (instance.remote_node && cluster.nodes[*instance.remote_node].container)
    put("container", cluster.instances[*cluster.nodes[*instance.remote_node].container].name);
  else if (!resource.options.container.empty())
    put("container", resource.options.container);
  if (resource.part == BundlePart::content)
    for (const Attribute& each : meta_attributes(cluster, instance.resource))
      if (each.name == "container-attribute-target") put("container_attribute_target", each.value);
  if (enclosing_clone(cluster, instance.resource) &&
      (resource.part == BundlePart::none || resource.part == BundlePart::content)) {
    const CloneOptions& clone = resource.clone;
    put("clone", instance.number);
    put("clone_max", clone.max);
    put("clone_node_max", clone.node_max);
    put("globally_unique", clone.unique);
    put("notify", notifies);
    if (clone.promotable) {
      put("promoted_max", clone.promoted_max);
      put("promoted_node_max", clone.promoted_node_max);
      put("master_max", clone.promoted_max);
      put("master_node_max", clone.promoted_node_max);
    }
  }
  std::sort(meta.begin(), meta.end());
  return meta;
}

Attributes operation_meta(const ClusterState& cluster, const Resource& resource, const Operation& operation) {
  constexpr std::array<std::string_view, 6> omitted{"id",      "description", "interval",
                                                    "timeout", "start-delay", "on_fail"};
  Attributes meta;
  for (const auto& [name, value] : operation_settings(cluster, resource, operation)) {
    if (std::ranges::find(omitted, name) != omitted.end()) continue;
    // The controller reads this value to decide whether a failure counts, so it must agree with the scheduler.
    const bool is_ignored = name == "on-fail" && operation.on_fail == OnFail::ignore;
    std::ranges::replace(meta.emplace_back(name, is_ignored ? "ignore" : value).first, '-', '_');
  }
  return meta;
}

InstanceIndex instance_on(const ClusterState& cluster, ResourceIndex primitive, NodeIndex node) {
  const auto& instances = cluster.resources[primitive].instances;
  for (const InstanceIndex instance : instances)
    for (const HistoryIndex history : cluster.instances[instance].active)
      if (cluster.histories[history].node == node) return instance;
  return instances[0];
}

std::map<std::string, std::string> agent_variables(const ClusterState& cluster, InstanceIndex instance,
                                                   std::optional<NodeIndex> node, std::string_view task) {
  const ResourceIndex index = cluster.instances[instance].resource;
  const auto configured = find_operation(cluster, index, task, {});
  const Operation operation = configured ? cluster.operations[*configured] : default_operation(cluster, index, task);
  // If a name occurs twice, the first value wins, as in attributes_of().
  std::map<std::string, std::string> variables;
  if (node) {
    variables.emplace("CRM_meta_on_node", cluster.nodes[*node].name);
    variables.emplace("CRM_meta_on_node_uuid", cluster.nodes[*node].id);
  }
  const bool notifies = notify_mode(cluster, index) == NotifyMode::all;
  for (const auto& meta : {instance_meta(cluster, cluster.instances[instance], notifies),
                           operation_meta(cluster, cluster.resources[index], operation)})
    for (const auto& [name, value] : meta) variables.emplace("CRM_meta_" + name, value);
  if (node)
    for (const Attribute& each :
         configured ? parameters(cluster, instance, *node, *configured) : parameters(cluster, instance, *node))
      variables.emplace(each.name, each.value);
  return variables;
}

}  // namespace relevo::scheduler
