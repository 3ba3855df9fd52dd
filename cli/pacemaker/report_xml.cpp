// Writes the sections of crm_simulate's XML output: status, scores, planned actions and executed actions.
#include "cli/pacemaker/report_xml.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pacemaker {
namespace {

using namespace scheduler;

const char* yes(bool value) { return value ? "true" : "false"; }

/// Writes the `nodes` and `resources` elements of the status.
class StatusWriter {
 public:
  StatusWriter(xml::Writer& out, const Facts& facts) : out_(out), facts_(facts) {}

  void nodes() {
    std::vector<std::size_t> running(facts_.nodes.size());
    for (const auto& instance : facts_.instances)
      for (const auto record : instance.active) ++running[facts_.records[record].node.value];
    out_.open("nodes");
    for (std::uint32_t i = 0; i < facts_.nodes.size(); ++i) put_node(facts_.nodes[NodeIndex(i)], running[i]);
    out_.close();
  }

  void resources() {
    out_.open("resources");
    for (std::uint32_t i = 0; i < facts_.resources.size(); ++i)
      if (!facts_.resources[ResourceIndex(i)].parent && facts_.resources[ResourceIndex(i)].part == Part::none)
        put(ResourceIndex(i));
    out_.close();
  }

 private:
  void put_node(const Node& node, std::size_t running) {
    out_.open("node");
    out_.attribute("name", node.name);
    out_.attribute("id", node.id);
    out_.attribute("online", yes(node.online));
    out_.attribute("standby", yes(node.standby));
    out_.attribute("standby_onfail", yes(node.standby_by_failure));
    out_.attribute("maintenance", yes(node.maintenance));
    out_.attribute("pending", yes(node.pending));
    out_.attribute("unclean", yes(is_unclean(node)));
    const auto health = to_lower(health_word(facts_, node));
    out_.attribute("health", health.empty() ? "green" : health);
    out_.attribute("shutdown", yes(node.shutdown));
    out_.attribute("expected_up", yes(node.kind == NodeKind::member && node.online));
    out_.attribute("is_dc", yes(node.coordinator));
    out_.attribute("resources_running", running);
    out_.attribute("type", node.kind == NodeKind::member ? "member" : "remote");
    if (node.container) out_.attribute("id_as_resource", facts_.instances[*node.container].name);
    out_.close();
  }

  void put(ResourceIndex at) {
    const auto& resource = facts_.resources[at];
    if (resource.kind == ResourceKind::primitive) {
      for (const auto instance : resource.instances)
        if (!resource.orphan || !facts_.instances[instance].active.empty()) put_copy(instance);
    } else if (resource.kind == ResourceKind::group) {
      put_group(at, 0, resource.id);
    } else if (resource.kind == ResourceKind::clone) {
      put_clone(resource);
    } else {
      put_bundle(resource);
    }
  }

  /// Writes the `resource` element for one instance of a primitive.
  void put_copy(InstanceIndex instance) {
    const auto& resource = facts_.resources[facts_.instances[instance].resource];
    const auto state = state_of(facts_, instance);
    out_.open("resource");
    out_.attribute("id", shown_name(facts_, instance));
    out_.attribute("resource_agent", agent_name(resource));
    out_.attribute("role", state.role);
    if (resource.options.target_role) out_.attribute("target_role", target(*resource.options.target_role));
    out_.attribute("active", yes(!state.nodes.empty()));
    out_.attribute("orphaned", yes(state.orphan));
    out_.attribute("blocked", yes(state.blocked));
    out_.attribute("managed", yes(state.managed));
    out_.attribute("failed", yes(state.failed));
    out_.attribute("failure_ignored", yes(state.failure_ignored));
    out_.attribute("nodes_running_on", state.nodes.size());
    if (!state.pending.empty()) out_.attribute("pending", state.pending);
    if (state.lock && state.nodes.empty()) out_.attribute("locked_to", facts_.nodes[*state.lock].name);
    for (const auto node : state.nodes) {
      out_.open("node");
      out_.attribute("name", facts_.nodes[node].name);
      out_.attribute("id", facts_.nodes[node].id);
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

  /// Writes a group. `copy` is the instance number if the group is cloned, and otherwise 0.
  void put_group(ResourceIndex at, std::uint32_t copy, std::string_view id) {
    const auto& group = facts_.resources[at];
    out_.open("group");
    out_.attribute("id", id);
    out_.attribute("number_resources", group.children.count);
    out_.attribute("managed", yes(group.options.managed));
    out_.attribute("disabled", yes(group.options.target_role == Role::stopped));
    for (const auto member : group.children) put_copy(facts_.resources[member].instances[copy]);
    out_.close();
  }

  void put_clone(const Resource& clone) {
    out_.open("clone");
    out_.attribute("id", clone.id);
    out_.attribute("multi_state", yes(clone.copies.promotable));
    out_.attribute("unique", yes(clone.copies.unique));
    out_.attribute("managed", yes(clone.options.managed));
    out_.attribute("disabled", yes(clone.options.target_role == Role::stopped));
    const auto inner = clone.children[0];
    const auto& first = facts_.resources[inner].kind == ResourceKind::primitive
                            ? facts_.resources[inner]
                            : facts_.resources[facts_.resources[inner].children[0]];
    bool any_failed = false;
    for (const auto instance : first.instances) any_failed = any_failed || state_of(facts_, instance).failed;
    out_.attribute("failed", yes(any_failed));
    out_.attribute("failure_ignored", "false");
    if (clone.options.target_role) out_.attribute("target_role", target(*clone.options.target_role));
    for (std::uint32_t copy = 0; copy < first.instances.count; ++copy) {
      if (facts_.resources[inner].kind == ResourceKind::primitive)
        put_copy(first.instances[copy]);
      else
        put_group(inner, copy, fmt::format("{}:{}", facts_.resources[inner].id, copy));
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
    out_.attribute("unique", yes(bundle.copies.unique));
    out_.attribute("managed", yes(bundle.options.managed));
    out_.attribute("failed", "false");
    std::uint32_t replicas = 0;
    for (const auto child : bundle.children) replicas = std::max(replicas, facts_.resources[child].instances.count);
    for (std::uint32_t copy = 0; copy < replicas; ++copy) {
      out_.open("replica");
      out_.attribute("id", copy);
      for (const auto part : {Part::address, Part::content, Part::container, Part::connection})
        for (const auto child : bundle.children)
          if (facts_.resources[child].part == part && copy < facts_.resources[child].instances.count)
            put_copy(facts_.resources[child].instances[copy]);
      out_.close();
    }
    out_.close();
  }

  xml::Writer& out_;
  const Facts& facts_;
};

/// Writes `node_history`, which contains only the fail counts.
void put_history(xml::Writer& out, const Facts& facts) {
  out.open("node_history");
  for (std::uint32_t n = 0; n < facts.nodes.size(); ++n) {
    bool is_open = false;
    for (const auto& count : facts.fail_counts) {
      if (count.node != NodeIndex(n)) continue;
      if (!is_open) {
        out.open("node");
        out.attribute("name", facts.nodes[NodeIndex(n)].name);
      }
      is_open = true;
      const auto& resource = facts.resources[count.resource];
      out.open("resource_history");
      out.attribute("id", count.copy ? fmt::format("{}:{}", resource.id, *count.copy) : std::string(resource.id));
      out.attribute("orphan", yes(resource.orphan));
      out.attribute("migration-threshold", resource.options.migration_threshold.value);
      out.attribute("fail-count", to_string(count.count));
      out.close();
    }
    if (is_open) out.close();
  }
  out.close();
}

void put_attributes(xml::Writer& out, const Facts& facts) {
  out.open("node_attributes");
  for (const auto& node : facts.nodes) {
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

void put_status(xml::Writer& out, std::string_view element, const Facts& facts, const StatusOptions& options) {
  out.open(element);
  StatusWriter writer(out, facts);
  writer.nodes();
  writer.resources();
  if (options.attributes) put_attributes(out, facts);
  if (!facts.fail_counts.empty()) put_history(out, facts);
  out.close();
}

void put_scores(xml::Writer& out, const Facts& facts, const Places& places, const ScoreOptions& options) {
  if (!options.scores && !options.utilization) return;
  out.open(options.scores && options.utilization ? "allocations_utilizations"
           : options.scores                      ? "allocations"
                                                 : "utilizations");
  for (std::uint32_t i = 0; options.scores && i < facts.instances.size(); ++i) {
    const auto& instance = facts.instances[InstanceIndex(i)];
    for (std::uint32_t n = 0; n < facts.nodes.size(); ++n) {
      if (!has_score(facts, places, instance.resource, instance.copy, NodeIndex(n))) continue;
      out.open("node_weight");
      out.attribute("function", "pcmk__primitive_assign");
      out.attribute("node", facts.nodes[NodeIndex(n)].name);
      out.attribute("score", to_string(places.ledger.total(instance.resource, instance.copy, NodeIndex(n))));
      out.attribute("id", instance.name);
      out.close();
    }
  }
  for (std::uint32_t i = 0; options.utilization && i < facts.instances.size(); ++i) {
    const auto& place = places.places[InstanceIndex(i)];
    if (!place.wanted) continue;
    out.open("utilization");
    out.attribute("resource", facts.instances[InstanceIndex(i)].name);
    out.attribute("node", facts.nodes[*place.wanted].name);
    out.attribute("function", "pcmk__finalize_assignment");
    for (const auto& [name, value] : facts.resources[facts.instances[InstanceIndex(i)].resource].utilization)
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
    out.attribute("task", fmt::format("Fence ({})", fence_action(plan, action)));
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
    if (const auto why = reason_of(plan, placement); !why.empty()) out.attribute("reason", why);
    if (placement.blocked) out.attribute("blocked", "true");
    out.close();
  }
  out.close();
}

void put_transition(xml::Writer& out, const Plan& plan, const advice::Enacted& enacted) {
  out.open("transition");
  for (const auto id : enacted.done) {
    const auto& action = plan.actions[id];
    const auto node = action.node == no_entry ? std::string_view{} : std::string_view(plan.nodes[action.node].name);
    if (action.task == Task::milestone) {
      out.open("pseudo_action");
      out.attribute("task", operation_key(plan, action));
    } else if (action.task == Task::fence || action.task == Task::unfence) {
      out.open("fencing_action");
      out.attribute("target", node);
      out.attribute("op", fence_action(plan, action));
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

}  // namespace relevo::cli::pacemaker
