// Formats primitives, groups, clones and bundles as the nested lists of Pacemaker's status text.
#include "resmgr/status/pacemaker/resource_lines.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "common/xml/tree.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::status::pacemaker {

using namespace scheduler;

namespace {

/// Formats the non-empty words as ` (a, b)`. Returns an empty string if there are none.
std::string flags(std::vector<std::string_view> words) {
  std::erase(words, std::string_view{});
  return words.empty() ? std::string() : fmt::format(" ({})", fmt::join(words, ", "));
}

/// Returns the role of an instance, or its pending operation if that changes the role.
std::string_view role_or_pending(const InstanceState& instance) {
  return instance.pending.empty() || instance.pending == "Monitoring" ? instance.role : instance.pending;
}

LineStyle instance_style(const InstanceState& instance) {
  if (instance.failed || instance.unclean) return LineStyle::bad;
  if (instance.blocked || instance.maintenance || !instance.managed) return LineStyle::warning;
  return role_style(role_or_pending(instance));
}

/// Returns the status line of one instance: its name, agent, state, nodes and flags.
StatusLine instance_line(const ClusterState& cluster, std::string_view name, const Resource& resource,
                         const InstanceState& instance, std::size_t depth) {
  auto state = instance.orphan ? std::string("ORPHANED ") : std::string();
  if (instance.failed)
    state += instance.role == "Promoted" ? "FAILED Promoted" : "FAILED";
  else
    state += role_or_pending(instance);
  if (instance.nodes.size() == 1) state += fmt::format(" {}", cluster.nodes[instance.nodes[0]].name);
  if (instance.nodes.empty() && instance.lock) state += fmt::format(" {}", cluster.nodes[*instance.lock].name);
  const auto management_flags = instance.blocked       ? "blocked"
                                : instance.maintenance ? "maintenance"
                                : instance.managed     ? ""
                                                       : "unmanaged";
  state +=
      flags({instance.pending == "Monitoring" ? instance.pending : "", instance.problem,
             instance.unclean ? "UNCLEAN" : "", instance.nodes.empty() && instance.lock ? "LOCKED" : "",
             instance.disabled ? "disabled" : "", management_flags, instance.failure_ignored ? "failure ignored" : ""});
  auto line =
      list_item(depth, fmt::format("{}\t({}):\t {}", name, agent_name(resource), state), instance_style(instance));
  for (const auto node : instance.nodes) line.nodes.emplace_back(cluster.nodes[node].name);
  line.lists_nodes = line.nodes.size() > 1;
  line.resources.emplace_back(name);
  return line;
}

/// Appends the lines of a resource to a list. Inactive instances are included only with `inactive`.
class ResourceList {
 public:
  ResourceList(const ClusterState& cluster, StatusLines& out, bool inactive)
      : cluster_(cluster), out_(out), inactive_(inactive) {}

  void put(ResourceIndex at, std::size_t depth) {
    const auto& resource = cluster_.resources[at];
    switch (resource.kind) {
      case ResourceKind::primitive:
        for (const auto instance : resource.instances)
          if (!resource.orphan || !cluster_.instances[instance].active.empty()) put_instance(instance, depth);
        return;
      case ResourceKind::group:
        return put_group(at, 0, depth);
      case ResourceKind::clone:
        return put_clone(at, depth);
      case ResourceKind::bundle:
        return put_bundle(at, depth);
    }
  }

 private:
  /// Appends the heading of a group, clone or bundle. `ids` are the resources that `text` names.
  void put_heading(LineKind kind, const Resource& resource, std::vector<std::string> ids, std::size_t depth,
                   std::string text) {
    const bool is_managed_normally = resource.options.managed && !resource.options.maintenance;
    out_.push_back({kind, depth, std::move(text), is_managed_normally ? LineStyle::plain : LineStyle::warning});
    out_.back().resources = std::move(ids);
  }

  void put_instance(InstanceIndex instance, std::size_t depth) {
    const auto& resource = cluster_.resources[cluster_.instances[instance].resource];
    if (!inactive_ && cluster_.instances[instance].active.empty()) return;
    out_.push_back(
        instance_line(cluster_, shown_name(cluster_, instance), resource, state_of(cluster_, instance), depth));
  }

  /// Returns the flags `maintenance`, `unmanaged` and `disabled` for the heading of a group.
  [[nodiscard]] static std::string management_flags(const Resource& resource) {
    return flags({resource.options.maintenance ? "maintenance"
                  : resource.options.managed   ? ""
                                               : "unmanaged",
                  resource.options.target_role == Role::stopped ? "disabled" : ""});
  }

  void put_group(ResourceIndex at, std::uint32_t instance, std::size_t depth) {
    const auto& group = cluster_.resources[at];
    const auto runs = [&](ResourceIndex member) {
      return !cluster_.instances[cluster_.resources[member].instances[instance]].active.empty();
    };
    if (!inactive_ && std::none_of(group.children.begin(), group.children.end(), runs)) return;
    const auto name = group.parent ? fmt::format("{}:{}", group.id, instance) : std::string(group.id);
    put_heading(LineKind::group, group, {name}, depth,
                fmt::format("Resource Group: {}{}:", name, management_flags(group)));
    for (const auto member : group.children) put_instance(cluster_.resources[member].instances[instance], depth + 1);
  }

  /// Returns the primitive instances that form one clone instance. A cloned group has one for each member.
  [[nodiscard]] std::vector<InstanceIndex> member_instances(const Resource& inner, std::uint32_t instance) const {
    std::vector<InstanceIndex> all;
    if (inner.kind == ResourceKind::primitive)
      all.push_back(inner.instances[instance]);
    else
      for (const auto member : inner.children) all.push_back(cluster_.resources[member].instances[instance]);
    return all;
  }

  /// The role and node of a clone instance that can be listed in a summary line such as `Started: [ n1 n2 ]`.
  struct InstanceSummary {
    std::string_view role;
    std::optional<NodeIndex> node;  ///< empty if the instance is stopped
  };
  /// Returns the common role and node of the parts of a clone instance. Returns nothing if the instance needs its own
  /// lines, for example because it has failed or because its parts differ.
  [[nodiscard]] std::optional<InstanceSummary> summarize(const std::vector<InstanceIndex>& parts) const {
    std::optional<InstanceSummary> all;
    for (const auto part : parts) {
      const auto state = state_of(cluster_, part);
      const bool active = !state.nodes.empty();
      if (state.nodes.size() > 1 || (active && state.orphan)) return {};
      if (active && (state.failed || state.failure_ignored || state.blocked || !state.managed || state.unclean ||
                     !state.pending.empty()))
        return {};
      const InstanceSummary one{state.role, active ? std::optional(state.nodes[0]) : std::nullopt};
      if (!all)
        all = one;
      else if (all->node != one.node || all->role != one.role)
        return {};
    }
    return all;
  }

  void put_clone(ResourceIndex at, std::size_t depth) {
    const auto& clone = cluster_.resources[at];
    const auto inner_at = clone.children[0];
    const auto& inner = cluster_.resources[inner_at];
    const auto& first = inner.kind == ResourceKind::primitive ? inner : cluster_.resources[inner.children[0]];
    put_heading(LineKind::clone, clone, {std::string(clone.id), std::string(inner.id)}, depth,
                fmt::format("Clone Set: {} [{}]{}:", clone.id, inner.id,
                            flags({clone.clone.promotable ? "promotable" : "", clone.clone.unique ? "unique" : "",
                                   clone.options.maintenance ? "maintenance"
                                   : clone.options.managed   ? ""
                                                             : "unmanaged",
                                   clone.options.target_role == Role::stopped ? "disabled" : ""})));
    std::vector<std::vector<std::string>> lists(3);
    static constexpr std::string_view titles[] = {"Promoted", "Unpromoted", "Started"};
    std::vector<bool> taken(cluster_.nodes.size());  // the nodes that have an active instance
    std::uint32_t listed = 0;
    for (std::uint32_t instance = 0; instance < first.instances.count; ++instance) {
      const auto parts = member_instances(inner, instance);
      for (const auto part : parts)
        for (const auto node : state_of(cluster_, part).nodes) taken[node.value] = true;
      const auto summary = clone.clone.unique ? std::nullopt : summarize(parts);
      if (!summary) {
        if (inner.kind == ResourceKind::primitive)
          put_instance(parts[0], depth + 1);
        else
          put_group(inner_at, instance, depth + 1);
      } else if (summary->node) {
        const auto list = static_cast<std::size_t>(std::find(std::begin(titles), std::end(titles), summary->role) -
                                                   std::begin(titles));
        lists[std::min<std::size_t>(list, 2)].emplace_back(cluster_.nodes[*summary->node].name);
        ++listed;
      }
    }
    for (std::size_t i = 0; i < lists.size(); ++i) {
      if (!lists[i].empty())
        out_.push_back(node_list_item(depth + 1, fmt::format("{}:", titles[i]), lists[i], role_style(titles[i])));
    }
    if (inactive_ && listed < clone.clone.max && !clone.clone.unique) put_stopped(clone, inner, taken, depth + 1);
  }

  /// Writes the `Stopped` lines of an anonymous clone, which list the nodes without an active instance.
  /// Nodes on which the agent cannot run get a separate line with the reason.
  void put_stopped(const Resource& clone, const Resource& inner, const std::vector<bool>& taken, std::size_t depth) {
    std::vector<std::string> names, broken;
    std::string_view problem;
    for (std::uint32_t i = 0; i < cluster_.nodes.size(); ++i) {
      const auto& node = cluster_.nodes[NodeIndex(i)];
      if (taken[i] || node.kind == NodeKind::bundle) continue;
      const auto why = inner.kind == ResourceKind::primitive ? problem_at(inner, NodeIndex(i)) : std::string_view{};
      if (!why.empty()) problem = why;
      (why.empty() ? names : broken).emplace_back(cluster_.nodes[NodeIndex(i)].name);
    }
    if (!broken.empty()) out_.push_back(node_list_item(depth, fmt::format("Stopped ({}):", problem), broken));
    if (!names.empty())
      out_.push_back(node_list_item(
          depth, clone.options.target_role == Role::stopped ? "Stopped (disabled):" : "Stopped:", names));
  }

  [[nodiscard]] std::string_view problem_at(const Resource& resource, NodeIndex node) const {
    for (const auto record : resource.histories)
      if (cluster_.histories[record].node == node && !is_active(cluster_.histories[record].role))
        return problem_of(cluster_, cluster_.histories[record]);
    return {};
  }

  void put_bundle(ResourceIndex at, std::size_t depth) {
    const auto& bundle = cluster_.resources[at];
    const Resource *content = nullptr, *container = nullptr, *address = nullptr;
    for (const auto child : bundle.children) {
      const auto& part = cluster_.resources[child];
      if (part.part == BundlePart::content) content = &part;
      if (part.part == BundlePart::container) container = &part;
      if (part.part == BundlePart::address) address = &part;
    }
    if (container == nullptr) return;
    const auto image = xml::attribute_or(xml::first_element(bundle.element), "image");
    std::string_view found = image;
    for (const auto child : bundle.element.children())
      if (found.empty()) found = xml::attribute_or(child, "image");
    put_heading(LineKind::bundle, bundle, {std::string(bundle.id)}, depth,
                fmt::format("Container bundle{}: {} [{}]{}:", bundle.clone.max > 1 ? " set" : "", bundle.id, found,
                            flags({bundle.clone.unique ? "unique" : "",
                                   bundle.options.maintenance ? "maintenance"
                                   : bundle.options.managed   ? ""
                                                              : "unmanaged",
                                   bundle.options.target_role == Role::stopped ? "disabled" : ""})));
    for (std::uint32_t instance = 0; instance < container->instances.count; ++instance) {
      const auto outer = state_of(cluster_, container->instances[instance]);
      if (!inactive_ && outer.nodes.empty()) continue;
      auto name = std::string(cluster_.instances[container->instances[instance]].name);
      const Resource* shown = container;
      auto state = outer;
      // If the bundle has a primitive, show its state together with the node of the container.
      if (content != nullptr && instance < content->instances.count) {
        shown = content;
        state = state_of(cluster_, content->instances[instance]);
        state.nodes = outer.nodes;
        state.unclean = outer.unclean;
        state.failed = state.failed || outer.failed;
        name = fmt::format("{}-{}", bundle.id, instance);
      }
      if (address != nullptr && instance < address->instances.count)
        if (const auto ip = address_of(*address, instance); !ip.empty()) name += fmt::format(" ({})", ip);
      out_.push_back(instance_line(cluster_, name, *shown, state, depth + 1));
    }
  }

  /// Returns a replica's IP address, taken from an instance name such as `httpd-bundle-ip-192.168.20.188`.
  [[nodiscard]] std::string_view address_of(const Resource& address, std::uint32_t instance) const {
    const auto name = cluster_.instances[address.instances[instance]].name;
    const auto mark = name.rfind("-ip-");
    return mark == std::string_view::npos ? std::string_view{} : name.substr(mark + 4);
  }

  const ClusterState& cluster_;
  StatusLines& out_;
  bool inactive_;
};

}  // namespace

std::string_view problem_of(const ClusterState& cluster, const ResourceHistory& record) {
  if (record.entries.empty() || (!record.banned_here && !record.banned_everywhere)) return {};
  // The cases are OCF exit codes, from OCF_ERR_ARGS to OCF_ERR_CONFIGURED.
  switch (cluster.entries[record.failure.value_or(record.entries[record.entries.count - 1])].result) {
    case 2:
      return "invalid parameter";
    case 3:
      return "unimplemented feature";
    case 4:
      return "insufficient privileges";
    case 5:
      return "not installed";
    case 6:
      return "not configured";
    default:
      return {};
  }
}

void put_resource(StatusLines& out, const ClusterState& cluster, ResourceIndex resource, std::size_t depth,
                  bool inactive) {
  ResourceList(cluster, out, inactive).put(resource, depth);
}

}  // namespace relevo::status::pacemaker
