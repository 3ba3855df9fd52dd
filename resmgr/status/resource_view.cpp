// Resources as a person is shown them; see resource_view.hpp.
#include "resmgr/status/resource_view.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::status {
namespace {

using scheduler::ClusterState;
using scheduler::InstanceIndex;
using scheduler::Resource;
using scheduler::ResourceIndex;
using scheduler::ResourceKind;

std::string target_role_of(const ClusterState& facts, ResourceIndex resource) {
  for (const auto& [name, value] : scheduler::meta_attributes(facts, resource))
    if (name == "target-role") return std::string(value);
  return {};
}

ResourceLine resource_line(const ClusterState& facts, InstanceIndex at) {
  const auto& instance = facts.instances[at];
  const auto& resource = facts.resources[instance.resource];
  const auto state = pacemaker::state_of(facts, at);
  ResourceLine line;
  line.id = pacemaker::shown_name(facts, at);
  line.agent = pacemaker::agent_name(resource);
  line.role = state.role;
  line.target_role = target_role_of(facts, instance.resource);
  for (const auto node : state.nodes) line.nodes.emplace_back(facts.nodes[node].name);
  if (state.pending != "Monitoring") line.pending = state.pending;
  line.disabled = state.disabled;
  line.managed = state.managed;
  line.maintenance = state.maintenance;
  line.blocked = state.blocked;
  line.failed = state.failed;
  line.orphaned = state.orphan;
  return line;
}

CollectionLine collection_line(const ClusterState& facts, ResourceIndex at) {
  const Resource& resource = facts.resources[at];
  CollectionLine line;
  line.kind = resource.kind == ResourceKind::group   ? "group"
              : resource.kind == ResourceKind::clone ? "clone"
                                                     : "bundle";
  line.id = resource.id;
  line.target_role = target_role_of(facts, at);
  line.members = resource.kind == ResourceKind::group ? resource.children.count : resource.clone.max;
  line.managed = resource.options.managed;
  line.disabled = resource.options.target_role == scheduler::Role::stopped;
  line.unique = resource.clone.unique;
  line.promotable = resource.clone.promotable;
  return line;
}

class Shelf {
 public:
  Shelf(ClusterView& cluster, const ClusterState& facts) : cluster_(cluster), facts_(facts) {}

  void put(ResourceIndex at) {
    const Resource& resource = facts_.resources[at];
    if (resource.kind == ResourceKind::primitive)
      for (const auto instance : resource.instances) put(instance);
    else if (resource.kind == ResourceKind::group)
      put_group(at, 0);
    else
      put_copies(at);
  }

 private:
  void put(InstanceIndex instance) {
    const auto& resource = facts_.resources[facts_.instances[instance].resource];
    if (resource.orphan && facts_.instances[instance].active.empty()) return;
    cluster_.resources.push_back(resource_line(facts_, instance));
    cluster_.resources.back().inside = inside_;
  }

  void open(ResourceIndex at) {
    inside_.push_back(cluster_.collections.size());
    cluster_.collections.push_back(collection_line(facts_, at));
  }

  void put_group(ResourceIndex at, std::uint32_t copy) {
    open(at);
    const Resource& group = facts_.resources[at];
    if (group.parent) cluster_.collections.back().id += fmt::format(":{}", copy);
    for (const auto member : group.children) put(facts_.resources[member].instances[copy]);
    inside_.pop_back();
  }

  /// A clone or bundle copy by copy, each with all that it has.
  void put_copies(ResourceIndex at) {
    open(at);
    const Resource& resource = facts_.resources[at];
    std::uint32_t most = 0;
    for (const auto part : scheduler::primitives_of(facts_, at))
      most = std::max(most, static_cast<std::uint32_t>(facts_.resources[part].instances.count));
    for (std::uint32_t copy = 0; copy < most; ++copy)
      for (const auto child : resource.children) {
        const Resource& part = facts_.resources[child];
        if (part.kind == ResourceKind::group)
          put_group(child, copy);
        else if (copy < part.instances.count)
          put(part.instances[copy]);
      }
    inside_.pop_back();
  }

  ClusterView& cluster_;
  const ClusterState& facts_;
  std::vector<std::size_t> inside_;
};

bool runs(const ClusterState& facts, const Resource& resource) {
  return std::any_of(resource.instances.begin(), resource.instances.end(),
                     [&](InstanceIndex one) { return !facts.instances[one].active.empty(); });
}

}  // namespace

void put_resources(ClusterView& cluster, const ClusterState& facts) {
  for (std::uint32_t i = 0; i < facts.resources.size(); ++i) {
    const ResourceIndex at(i);
    const Resource& resource = facts.resources[at];
    const bool stands_alone = !resource.parent && resource.part == scheduler::BundlePart::none;
    if (!stands_alone || (resource.orphan && !runs(facts, resource))) continue;
    Shelf(cluster, facts).put(at);
    cluster.resource_texts.push_back(
        {pacemaker::resource_status(facts, at, true), pacemaker::resource_status(facts, at, false)});
  }
}

}  // namespace relevo::status
