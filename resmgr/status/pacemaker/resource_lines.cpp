// Formats primitives, groups, clones and bundles as the nested lists of Pacemaker's status text.
#include "resmgr/status/pacemaker/resource_lines.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace relevo::status::pacemaker {
namespace {

/// Formats the non-empty words as ` (a, b)`. Returns an empty string if there are none.
std::string flags(std::vector<std::string_view> words) {
  std::erase(words, std::string_view{});
  return words.empty() ? std::string() : fmt::format(" ({})", fmt::join(words, ", "));
}

std::string_view management_flag(const ResourceCommon& resource) {
  return resource.maintenance ? "maintenance" : resource.managed ? "" : "unmanaged";
}

std::string_view disabled_flag(const ResourceCommon& resource) { return resource.disabled ? "disabled" : ""; }

LineStyle instance_style(const ResourceLine& instance) {
  if (instance.failed || instance.unclean) return LineStyle::bad;
  if (instance.blocked || instance.maintenance || !instance.managed) return LineStyle::warning;
  return role_style(instance.role_or_pending());
}

/// Returns whether an instance needs no flags, so that a line such as `Started: [ n1 n2 ]` describes it completely.
bool is_stopped_or_healthy(const ResourceLine& instance) {
  if (instance.nodes.empty()) return true;
  return instance.nodes.size() == 1 && instance.managed && instance.pending.empty() && !instance.monitor_pending &&
         !instance.orphaned && !instance.failed && !instance.failure_ignored && !instance.blocked && !instance.unclean;
}

/// Returns the primitive instance whose role and node stand for a whole clone instance. Returns null if the clone
/// instance needs its own lines, because it is not healthy or because the members of its group differ.
const ResourceLine* summarize_instance(const ResourceTree& tree) {
  if (tree.instance != nullptr) return is_stopped_or_healthy(*tree.instance) ? tree.instance : nullptr;
  const ResourceLine* common = nullptr;
  for (const auto& member : tree.members) {
    const auto* instance = summarize_instance(member);
    if (instance == nullptr) return nullptr;
    if (common != nullptr && (common->nodes != instance->nodes || common->role != instance->role)) return nullptr;
    common = instance;
  }
  return common;
}

/// Returns the instance that stands for a bundle replica, which must have a container.
/// If the bundle has a primitive, the result has the state of that primitive and the node of the container.
ResourceLine replica_as_instance(const CollectionLine& bundle, const Replica& replica) {
  const auto& container = *replica.container;
  auto shown = replica.content != nullptr ? *replica.content : container;
  if (replica.content != nullptr) {
    shown.id = fmt::format("{}-{}", bundle.id, replica.number);
    shown.nodes = container.nodes;
    shown.unclean = container.unclean;
    shown.failed = shown.failed || container.failed;
  }
  if (replica.address == nullptr) return shown;
  // The address is the end of an ID such as `httpd-bundle-ip-192.168.20.188`.
  constexpr std::string_view separator = "-ip-";
  const std::string_view id = replica.address->id;
  if (const auto at = id.rfind(separator); at != std::string_view::npos && at + separator.size() < id.size())
    shown.id += fmt::format(" ({})", id.substr(at + separator.size()));
  return shown;
}

/// Appends the lines of a resource to a list.
class ResourceList {
 public:
  ResourceList(StatusLines& out, const ResourceListOptions& options) : out_(out), options_(options) {}

  void put(const ResourceTree& tree, std::size_t depth) {
    if (!options_.inactive && !tree.is_active()) return;
    if (tree.collection != nullptr && tree.collection->is_hidden) return;
    if (tree.instance != nullptr)
      put_instance(*tree.instance, depth);
    else if (tree.collection->kind == "group")
      put_group(tree, depth);
    else if (tree.collection->kind == "clone")
      put_clone(tree, depth);
    else
      put_bundle(tree, depth);
  }

 private:
  void put_instance(const ResourceLine& instance, std::size_t depth) {
    out_.push_back(instance_line(instance, depth, options_.descriptions));
  }

  void put_heading(LineKind kind, const CollectionLine& collection, std::size_t depth, std::string text) {
    if (options_.descriptions) text += flags({collection.description});
    text += ':';
    const bool is_managed_normally = collection.managed && !collection.maintenance;
    out_.push_back({kind, depth, std::move(text), is_managed_normally ? LineStyle::plain : LineStyle::warning});
    out_.back().resources.push_back(collection.id);
    if (kind == LineKind::clone) out_.back().resources.push_back(collection.cloned_id);
  }

  void put_group(const ResourceTree& tree, std::size_t depth) {
    const auto& group = *tree.collection;
    const auto omitted = options_.inactive ? 0 : group.inactive_members;
    const auto inactive = omitted == 0 ? "" : fmt::format("{} member{} inactive", omitted, omitted == 1 ? "" : "s");
    put_heading(
        LineKind::group, group, depth,
        fmt::format("Resource Group: {}{}", group.id, flags({inactive, management_flag(group), disabled_flag(group)})));
    if (options_.brief) return put_agent_counts(out_, tree.members, depth + 1, options_.inactive);
    for (const auto& member : tree.members) put(member, depth + 1);
  }

  void put_clone(const ResourceTree& tree, std::size_t depth) {
    const auto& clone = *tree.collection;
    put_heading(LineKind::clone, clone, depth,
                fmt::format("Clone Set: {} [{}]{}", clone.id, clone.cloned_id,
                            flags({clone.promotable ? "promotable" : "", clone.unique ? "unique" : "",
                                   management_flag(clone), disabled_flag(clone)})));
    std::map<std::string_view, std::vector<std::string>> nodes_by_role;
    std::size_t summarized = 0;
    const bool lists_instances = clone.unique || options_.detail;
    for (const auto& member : tree.members) {
      const auto* summary = lists_instances ? nullptr : summarize_instance(member);
      if (lists_instances && member.instance != nullptr) {
        put_instance(*member.instance, depth + 1);
      } else if (summary == nullptr) {
        put(member, depth + 1);
      } else if (!summary->nodes.empty()) {
        nodes_by_role[summary->role].push_back(summary->nodes.front());
        ++summarized;
      }
    }
    for (const std::string_view role : {"Promoted", "Unpromoted", "Started"})
      if (const auto nodes = nodes_by_role.find(role); nodes != nodes_by_role.end())
        out_.push_back(node_list_item(depth + 1, fmt::format("{}:", role), nodes->second, role_style(role)));
    if (options_.inactive && summarized < clone.members && !lists_instances) put_stopped(clone, depth + 1);
  }

  /// Writes the `Stopped` lines of an anonymous clone, which list the nodes without an active instance.
  /// Nodes on which the agent cannot run get a separate line with the reason.
  void put_stopped(const CollectionLine& clone, std::size_t depth) {
    std::vector<std::string> stopped, unable;
    std::string_view problem;
    for (const auto& node : clone.inactive_nodes) {
      if (!node.problem.empty()) problem = node.problem;
      (node.problem.empty() ? stopped : unable).push_back(node.name);
    }
    if (!unable.empty()) out_.push_back(node_list_item(depth, fmt::format("Stopped ({}):", problem), unable));
    if (!stopped.empty())
      out_.push_back(node_list_item(depth, clone.disabled ? "Stopped (disabled):" : "Stopped:", stopped));
  }

  void put_bundle(const ResourceTree& tree, std::size_t depth) {
    const auto& bundle = *tree.collection;
    if (!bundle.has_container) return;
    put_heading(LineKind::bundle, bundle, depth,
                fmt::format("Container bundle{}: {} [{}]{}", bundle.members > 1 ? " set" : "", bundle.id, bundle.image,
                            flags({bundle.unique ? "unique" : "", management_flag(bundle), disabled_flag(bundle)})));
    for (const auto& replica : replicas_of(tree)) {
      if (options_.detail || bundle.lists_parts)
        put_replica_parts(replica, bundle.members > 1, depth + 1);
      else if (replica.container != nullptr)
        put_instance(replica_as_instance(bundle, replica), depth + 1);
    }
  }

  void put_replica_parts(const Replica& replica, bool with_heading, std::size_t depth) {
    if (with_heading) out_.push_back(list_item(depth, fmt::format("Replica[{}]", replica.number)));
    for (const auto* part : {replica.address, replica.content, replica.container, replica.connection})
      if (part != nullptr) put_instance(*part, depth + 1);
  }

  StatusLines& out_;
  ResourceListOptions options_;
};

}  // namespace

StatusLine instance_line(const ResourceLine& instance, std::size_t depth, bool with_description) {
  auto state = instance.orphaned ? std::string("ORPHANED ") : std::string();
  if (instance.failed)
    state += instance.role == "Promoted" ? "FAILED Promoted" : "FAILED";
  else
    state += instance.role_or_pending();
  const bool is_locked = instance.nodes.empty() && !instance.locked_to.empty();
  if (instance.nodes.size() == 1) state += " " + instance.nodes.front();
  if (is_locked) state += " " + instance.locked_to;
  state += flags({instance.monitor_pending ? "Monitoring" : "", instance.problem, instance.unclean ? "UNCLEAN" : "",
                  is_locked ? "LOCKED" : "", disabled_flag(instance),
                  instance.blocked ? "blocked" : management_flag(instance),
                  instance.failure_ignored ? "failure ignored" : ""});
  if (with_description) state += flags({instance.description});
  auto line =
      list_item(depth, fmt::format("{}\t({}):\t {}", instance.id, instance.agent, state), instance_style(instance));
  line.nodes = instance.nodes;
  line.lists_nodes = line.nodes.size() > 1;
  line.resources.push_back(instance.id);
  return line;
}

void put_agent_counts(StatusLines& out, const std::vector<ResourceTree>& resources, std::size_t depth, bool inactive) {
  struct AgentCount {
    std::size_t all = 0;
    std::map<std::string, std::size_t> active;  ///< by node
  };
  std::map<std::string, AgentCount> counts;
  for (const auto& resource : resources) {
    if (resource.instance == nullptr) continue;
    auto& count = counts[resource.instance->agent];
    ++count.all;
    for (const auto& node : resource.instance->nodes) ++count.active[node];
  }
  for (const auto& [agent, count] : counts) {
    const auto total = inactive ? fmt::format("/{}", count.all) : "";
    for (const auto& [node, active] : count.active)
      out.push_back(list_item(depth, fmt::format("{}{}\t({}):\tActive {}", active, total, agent, node)));
    if (count.active.empty() && inactive)
      out.push_back(list_item(depth, fmt::format("0{}\t({}):\tActive", total, agent)));
  }
}

LineStyle role_style(std::string_view role) {
  return role == "Started" || role == "Promoted" ? LineStyle::good : LineStyle::plain;
}

void put_resource(StatusLines& out, const ResourceTree& resource, std::size_t depth,
                  const ResourceListOptions& options) {
  ResourceList(out, options).put(resource, depth);
}

std::vector<std::string> resource_lines(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                                        bool inactive) {
  const auto status = read_resource_status(cluster, resource);
  StatusLines lines;
  for (const auto& tree : resource_trees(status)) put_resource(lines, tree, 1, {.inactive = inactive});
  std::vector<std::string> texts;
  texts.reserve(lines.size());
  for (const auto& line : lines) texts.push_back(plain_text(line));
  return texts;
}

}  // namespace relevo::status::pacemaker
