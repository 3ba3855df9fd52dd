// Writes the sections of crm_simulate's XML output: status, scores, planned actions and executed actions.
#include "cli/compat/pacemaker/crm_simulate/report_xml.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crm_simulate {
namespace {

using namespace scheduler;

const char* bool_text(bool value) { return value ? "true" : "false"; }

/// Writes the `nodes` and `resources` elements of the status.
class StatusWriter {
 public:
  StatusWriter(xml::Writer& out, const ClusterState& cluster) : out_(out), cluster_(cluster) {}

  void nodes() {
    std::vector<std::size_t> running(cluster_.nodes.size());
    for (const auto& instance : cluster_.instances)
      for (const auto record : instance.active) ++running[cluster_.histories[record].node.value];
    out_.open("nodes");
    for (std::uint32_t i = 0; i < cluster_.nodes.size(); ++i) put_node(cluster_.nodes[NodeIndex(i)], running[i]);
    out_.close();
  }

  void resources() {
    out_.open("resources");
    for (std::uint32_t i = 0; i < cluster_.resources.size(); ++i)
      if (!cluster_.resources[ResourceIndex(i)].parent && cluster_.resources[ResourceIndex(i)].part == BundlePart::none)
        put(ResourceIndex(i));
    out_.close();
  }

 private:
  void put_node(const Node& node, std::size_t running) {
    out_.open("node");
    out_.attribute("name", node.name);
    out_.attribute("id", node.id);
    out_.attribute("online", bool_text(node.online));
    out_.attribute("standby", bool_text(node.standby));
    out_.attribute("standby_onfail", bool_text(node.standby_by_failure));
    out_.attribute("maintenance", bool_text(node.maintenance));
    out_.attribute("pending", bool_text(node.pending));
    out_.attribute("unclean", bool_text(status::pacemaker::is_unclean(node)));
    const auto health = to_lower(status::pacemaker::health_status(cluster_, node));
    out_.attribute("health", health.empty() ? "green" : health);
    out_.attribute("shutdown", bool_text(node.shutdown));
    out_.attribute("expected_up", bool_text(node.kind == NodeKind::cluster && node.online));
    out_.attribute("is_dc", bool_text(node.is_dc));
    out_.attribute("resources_running", running);
    out_.attribute("type", node.kind == NodeKind::cluster ? "member" : "remote");
    if (node.container) out_.attribute("id_as_resource", cluster_.instances[*node.container].name);
    out_.close();
  }

  void put(ResourceIndex at) {
    const auto& resource = cluster_.resources[at];
    if (resource.kind == ResourceKind::primitive) {
      for (const auto instance : resource.instances)
        if (!resource.orphan || !cluster_.instances[instance].active.empty()) put_instance(instance);
    } else if (resource.kind == ResourceKind::group) {
      put_group(at, 0, resource.id);
    } else if (resource.kind == ResourceKind::clone) {
      put_clone(resource);
    } else {
      put_bundle(resource);
    }
  }

  /// Writes the `resource` element for one instance of a primitive.
  void put_instance(InstanceIndex instance) {
    const auto& resource = cluster_.resources[cluster_.instances[instance].resource];
    const auto state = status::pacemaker::state_of(cluster_, instance);
    out_.open("resource");
    out_.attribute("id", status::pacemaker::shown_name(cluster_, instance));
    out_.attribute("resource_agent", status::pacemaker::agent_name(resource));
    out_.attribute("role", state.role);
    if (resource.options.target_role) out_.attribute("target_role", target(*resource.options.target_role));
    out_.attribute("active", bool_text(!state.nodes.empty()));
    out_.attribute("orphaned", bool_text(state.orphan));
    out_.attribute("blocked", bool_text(state.blocked));
    out_.attribute("managed", bool_text(state.managed));
    out_.attribute("failed", bool_text(state.failed));
    out_.attribute("failure_ignored", bool_text(state.failure_ignored));
    out_.attribute("nodes_running_on", state.nodes.size());
    if (!state.pending.empty()) out_.attribute("pending", state.pending);
    if (state.lock && state.nodes.empty()) out_.attribute("locked_to", cluster_.nodes[*state.lock].name);
    for (const auto node : state.nodes) {
      out_.open("node");
      out_.attribute("name", cluster_.nodes[node].name);
      out_.attribute("id", cluster_.nodes[node].id);
      out_.attribute("cached", "true");
      out_.close();
    }
    out_.close();
  }

  [[nodiscard]] static std::string_view target(Role role) {
    return role == Role::stopped      ? "Stopped"
           : role == Role::unpromoted ? "Unpromoted"
           : role == Role::promoted   ? "Promoted"
                                      : "Started";
  }

  /// Writes a group. `number` is the instance number if the group is cloned, and otherwise 0.
  void put_group(ResourceIndex at, std::uint32_t number, std::string_view id) {
    const auto& group = cluster_.resources[at];
    out_.open("group");
    out_.attribute("id", id);
    out_.attribute("number_resources", group.children.count);
    out_.attribute("managed", bool_text(group.options.managed));
    out_.attribute("disabled", bool_text(group.options.target_role == Role::stopped));
    for (const auto member : group.children) put_instance(cluster_.resources[member].instances[number]);
    out_.close();
  }

  void put_clone(const Resource& clone) {
    out_.open("clone");
    out_.attribute("id", clone.id);
    out_.attribute("multi_state", bool_text(clone.clone.promotable));
    out_.attribute("unique", bool_text(clone.clone.unique));
    out_.attribute("managed", bool_text(clone.options.managed));
    out_.attribute("disabled", bool_text(clone.options.target_role == Role::stopped));
    const auto inner = clone.children[0];
    const auto& first = cluster_.resources[inner].kind == ResourceKind::primitive
                            ? cluster_.resources[inner]
                            : cluster_.resources[cluster_.resources[inner].children[0]];
    bool any_failed = false;
    for (const auto instance : first.instances)
      any_failed = any_failed || status::pacemaker::state_of(cluster_, instance).failed;
    out_.attribute("failed", bool_text(any_failed));
    out_.attribute("failure_ignored", "false");
    if (clone.options.target_role) out_.attribute("target_role", target(*clone.options.target_role));
    for (std::uint32_t number = 0; number < first.instances.count; ++number) {
      if (cluster_.resources[inner].kind == ResourceKind::primitive)
        put_instance(first.instances[number]);
      else
        put_group(inner, number, fmt::format("{}:{}", cluster_.resources[inner].id, number));
    }
    out_.close();
  }

  void put_bundle(const Resource& bundle) {
    std::string_view type, image;
    for (const auto child : bundle.element.children())
      if (const auto found = xml::attribute(child, "image"); found && image.empty()) {
        image = *found;
        type = child.name();
      }
    out_.open("bundle");
    out_.attribute("id", bundle.id);
    out_.attribute("type", type);
    out_.attribute("image", image);
    out_.attribute("unique", bool_text(bundle.clone.unique));
    out_.attribute("managed", bool_text(bundle.options.managed));
    out_.attribute("failed", "false");
    std::uint32_t replicas = 0;
    for (const auto child : bundle.children) replicas = std::max(replicas, cluster_.resources[child].instances.count);
    for (std::uint32_t number = 0; number < replicas; ++number) {
      out_.open("replica");
      out_.attribute("id", number);
      for (const auto part : {BundlePart::address, BundlePart::content, BundlePart::container, BundlePart::connection})
        for (const auto child : bundle.children)
          if (cluster_.resources[child].part == part && number < cluster_.resources[child].instances.count)
            put_instance(cluster_.resources[child].instances[number]);
      out_.close();
    }
    out_.close();
  }

  xml::Writer& out_;
  const ClusterState& cluster_;
};

/// Writes `node_history`, which contains only the fail counts.
void put_history(xml::Writer& out, const ClusterState& cluster) {
  out.open("node_history");
  for (std::uint32_t n = 0; n < cluster.nodes.size(); ++n) {
    bool is_open = false;
    for (const auto& count : cluster.fail_counts) {
      if (count.node != NodeIndex(n)) continue;
      if (!is_open) {
        out.open("node");
        out.attribute("name", cluster.nodes[NodeIndex(n)].name);
      }
      is_open = true;
      const auto& resource = cluster.resources[count.resource];
      out.open("resource_history");
      out.attribute("id", count.number ? fmt::format("{}:{}", resource.id, *count.number) : std::string(resource.id));
      out.attribute("orphan", bool_text(resource.orphan));
      out.attribute("migration-threshold", resource.options.migration_threshold.value);
      out.attribute("fail-count", to_string(count.count));
      out.close();
    }
    if (is_open) out.close();
  }
  out.close();
}

void put_attributes(xml::Writer& out, const ClusterState& cluster) {
  out.open("node_attributes");
  for (const auto& node : cluster.nodes) {
    out.open("node");
    out.attribute("name", node.name);
    for (const auto& [name, value] : node.attributes) {
      if (name.starts_with('#') || name.starts_with("fail-count-") || name.starts_with("last-failure-")) continue;
      out.open("attribute");
      out.attribute("name", name);
      out.attribute("value", value);
      out.close();
    }
    out.close();
  }
  out.close();
}

}  // namespace

void put_status(xml::Writer& out, std::string_view element, const ClusterState& cluster,
                const status::pacemaker::StatusOptions& options) {
  out.open(element);
  StatusWriter writer(out, cluster);
  writer.nodes();
  writer.resources();
  if (options.attributes) put_attributes(out, cluster);
  if (!cluster.fail_counts.empty()) put_history(out, cluster);
  out.close();
}

void put_scores(xml::Writer& out, const ClusterState& cluster, const PlacementResult& placement,
                const status::pacemaker::ScoreOptions& options) {
  if (!options.scores && !options.utilization) return;
  out.open(options.scores && options.utilization ? "allocations_utilizations"
           : options.scores                      ? "allocations"
                                                 : "utilizations");
  for (std::uint32_t i = 0; options.scores && i < cluster.instances.size(); ++i) {
    const auto& instance = cluster.instances[InstanceIndex(i)];
    for (std::uint32_t n = 0; n < cluster.nodes.size(); ++n) {
      if (!status::pacemaker::has_score(cluster, placement, instance.resource, instance.number, NodeIndex(n))) continue;
      out.open("node_weight");
      out.attribute("function", "pcmk__primitive_assign");
      out.attribute("node", cluster.nodes[NodeIndex(n)].name);
      out.attribute("score", to_string(placement.score_log.total(instance.resource, instance.number, NodeIndex(n))));
      out.attribute("id", instance.name);
      out.close();
    }
  }
  for (std::uint32_t i = 0; options.utilization && i < cluster.instances.size(); ++i) {
    const auto& assignment = placement.assignments[InstanceIndex(i)];
    if (!assignment.assigned) continue;
    out.open("utilization");
    out.attribute("resource", cluster.instances[InstanceIndex(i)].name);
    out.attribute("node", cluster.nodes[*assignment.assigned].name);
    out.attribute("function", "pcmk__finalize_assignment");
    for (const auto& [name, value] : cluster.resources[cluster.instances[InstanceIndex(i)].resource].utilization)
      out.attribute(name, value);
    out.close();
  }
  out.close();
}

void put_actions(xml::Writer& out, const Plan& plan) {
  out.open("actions");
  for (const auto& action : plan.actions) {
    if (!action.runnable || (action.task != Task::fence && action.task != Task::unfence)) continue;
    out.open("node_action");
    out.attribute("task", fmt::format("Fence ({})", status::pacemaker::fence_action(plan, action)));
    out.attribute("node", plan.nodes[action.node].name);
    out.attribute("reason", text_of(plan, action.because));
    out.close();
  }
  for (const auto& placement : plan.placements) {
    if (placement.verdict == Verdict::leave) continue;
    const auto name = [&](std::uint32_t node) -> std::string_view {
      return node == no_entry ? std::string_view{} : plan.nodes[node].name;
    };
    const auto role = [](bool promoted) { return promoted ? "Promoted" : "Unpromoted"; };
    out.open("rsc_action");
    out.attribute("action", to_lower(word(placement.verdict)));
    out.attribute("resource", plan.resources[placement.resource].instance);
    if (placement.promotable && placement.from != no_entry) out.attribute("role", role(placement.was_promoted));
    if (placement.promotable && placement.to != no_entry) out.attribute("next-role", role(placement.promoted));
    if (placement.from != no_entry && placement.to != no_entry && placement.from != placement.to) {
      out.attribute("source", name(placement.from));
      out.attribute("dest", name(placement.to));
    } else {
      out.attribute("node", name(placement.to != no_entry ? placement.to : placement.from));
    }
    if (const auto why = status::pacemaker::reason_of(plan, placement); !why.empty()) out.attribute("reason", why);
    if (placement.blocked) out.attribute("blocked", "true");
    out.close();
  }
  out.close();
}

void put_transition(xml::Writer& out, const Plan& plan, const relevo::explain::SimulatedPlan& simulated) {
  out.open("transition");
  for (const auto id : simulated.executed) {
    const auto& action = plan.actions[id];
    const auto node = action.node == no_entry ? std::string_view{} : std::string_view(plan.nodes[action.node].name);
    if (action.task == Task::milestone) {
      out.open("pseudo_action");
      out.attribute("task", operation_key(plan, action));
    } else if (action.task == Task::fence || action.task == Task::unfence) {
      out.open("fencing_action");
      out.attribute("target", node);
      out.attribute("op", status::pacemaker::fence_action(plan, action));
    } else if (action.task == Task::shutdown || action.task == Task::clear_failures) {
      out.open("cluster_action");
      out.attribute("task", operation_name(action.task));
      out.attribute("node", node);
      if (action.resource != no_entry) out.attribute("id", plan.resources[action.resource].name);
    } else {
      out.open("rsc_action");
      out.attribute("resource", plan.resources[action.resource].name);
      out.attribute("op", operation_name(action.task));
      out.attribute("node", node);
      if (action.interval.count() > 0) out.attribute("interval", action.interval.count());
    }
    out.close();
  }
  out.close();
}

}  // namespace relevo::cli::crm_simulate
