// The crm_resource commands that list resources, their operation history, their XML and their constraints.
#include <algorithm>

#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/compat/pacemaker/exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/pacemaker/instance_state.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

using scheduler::ClusterState;
using scheduler::ResourceIndex;

ClusterState cluster_state_of(const Call& call) {
  const auto now = io::local_now();
  return scheduler::read_cluster_state(call.session.document(), now.at, now.utc_offset);
}

/// Removes the node names from a status line: `Started n1 (disabled)` becomes `Started (disabled)`.
std::string without_nodes(const std::string& line, const ClusterState& cluster) {
  const auto state = line.find(":\t ");
  if (state == std::string::npos) return line;
  std::string text = line.substr(0, state + 2);
  for (const auto& word : words(std::string_view(line).substr(state + 2))) {
    const auto matches = [&](const auto& node) { return node.name == word; };
    if (std::none_of(cluster.nodes.begin(), cluster.nodes.end(), matches)) text += " " + word;
  }
  return text;
}

/// Returns one state for all instances of a resource. FAILED takes precedence, followed by Promoted.
std::string state_name(const ClusterState& cluster, ResourceIndex resource) {
  std::string word = "Stopped";
  for (const auto instance : cluster.resources[resource].instances) {
    const auto state = status::pacemaker::state_of(cluster, instance);
    if (state.failed) return "FAILED";
    if (!state.nodes.empty() && word != "Promoted") word = state.role;
  }
  return word;
}

/// Returns the index of the first operation that is relevant to the current state.
/// This is the last start or pending stop, or the operation after the last completed stop, whichever is later.
std::size_t first_relevant_entry(const std::vector<const scheduler::HistoryEntry*>& events) {
  std::size_t first = 0;
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (events[i]->task == scheduler::AgentTask::stop) first = events[i]->status < model::OpStatus::done ? i : i + 1;
    if (events[i]->task == scheduler::AgentTask::start) first = i;
  }
  return first;
}

/// Prints the location and colocation constraints of a resource as nested lists.
class ConstraintList {
 public:
  ConstraintList(const ClusterState& cluster, bool recursive) : cluster_(cluster), recursive_(recursive) {}

  void show(ResourceIndex resource) {
    show_locations(resource, 0);
    show_colocations(resource, 0, true);
    show_colocations(resource, 0, false);
  }

 private:
  static void put(std::size_t depth, const std::string& text) {
    fmt::print("{}{}\n", std::string(2 * depth, ' '), text);
  }

  /// Prints a heading. In a nested list, the heading is itself a list item.
  static void put_heading(std::size_t depth, const std::string& text) { put(depth, (depth > 0 ? "* " : "") + text); }

  void show_locations(ResourceIndex resource, std::size_t depth) {
    bool first = true;
    for (const auto& location : cluster_.locations)
      for (const auto& [node, score] : location.scores) {
        if (location.resource != resource) continue;
        if (first) put_heading(depth, "Locations:");
        first = false;
        put(depth + 1, fmt::format("* Node {} (score={}, id={}, rsc={})", cluster_.nodes[node].name,
                                   model::to_string(score), location.id, cluster_.resources[resource].id));
      }
  }

  /// Prints the colocations of a resource. With `dependents`, lists its dependent resources.
  /// Otherwise lists its primary resources, each with its location constraints.
  void show_colocations(ResourceIndex resource, std::size_t depth, bool dependents) {
    if (std::find(path_.begin(), path_.end(), resource) != path_.end()) return;  // a cycle
    path_.push_back(resource);
    const auto id = cluster_.resources[resource].id;
    bool first = true;
    for (const auto& colocation : cluster_.colocations) {
      const auto it = dependents ? colocation.primary : colocation.dependent;
      const auto other = dependents ? colocation.dependent : colocation.primary;
      if (it != resource) continue;
      if (first)
        put_heading(depth, dependents ? fmt::format("Resources colocated with {}:", id)
                                      : fmt::format("Resources {} is colocated with:", id));
      first = false;
      put(depth + 1, fmt::format("* {} (score={}, id={})", cluster_.resources[other].id,
                                 model::to_string(colocation.score), colocation.id));
      if (!dependents) show_locations(other, depth + 2);
      if (recursive_) show_colocations(other, depth + 2, dependents);
    }
    path_.pop_back();
  }

  const ClusterState& cluster_;
  bool recursive_;
  std::vector<ResourceIndex> path_;  ///< the current recursion path, for detecting cycles
};

}  // namespace

int list(Call& call) {
  const auto cluster = cluster_state_of(call);
  fmt::print("Full List of Resources:\n");
  bool any = false;
  for (std::uint32_t i = 0; i < cluster.resources.size(); ++i) {
    const auto& resource = cluster.resources[ResourceIndex(i)];
    if (resource.parent || resource.part != scheduler::BundlePart::none) continue;
    for (const auto& line : status::pacemaker::resource_lines(cluster, ResourceIndex(i), !resource.orphan)) {
      fmt::print("{}\n", without_nodes(line, cluster));
      any = true;
    }
  }
  if (!any) fmt::print("  * No resources\n");
  return exit_ok;
}

int list_raw(Call& call) {
  const auto cluster = cluster_state_of(call);
  for (const auto& instance : cluster.instances)
    if (!cluster.resources[instance.resource].orphan) fmt::print("{}\n", instance.name);
  return exit_ok;
}

int list_operations(Call& call) {
  const auto cluster = cluster_state_of(call);
  const bool all = call.arguments.has("list-all-operations");
  const auto wanted_node = call.arguments.value("node");
  std::vector<const scheduler::ResourceHistory*> records;
  for (const auto& record : cluster.histories) records.push_back(&record);
  std::stable_sort(records.begin(), records.end(), [](const auto* a, const auto* b) { return a->node < b->node; });
  for (const auto* at : records) {
    const auto& record = *at;
    const auto& resource = cluster.resources[record.resource];
    const auto& node = cluster.nodes[record.node].name;
    if (!call.id.empty() && resource.id != call.id && record.name != call.id) continue;
    if (!wanted_node.empty() && wanted_node != node) continue;
    std::vector<const scheduler::HistoryEntry*> events;
    for (const auto event : record.entries) events.push_back(&cluster.entries[event]);
    for (auto i = all ? 0 : first_relevant_entry(events); i < events.size(); ++i) {
      const auto& event = *events[i];
      fmt::print("{}\t({}):\t {}: {} (node={}, call={}, rc={}, last-rc-change='{}', exec={}ms): {}\n", record.name,
                 status::pacemaker::agent_name(resource), state_name(cluster, record.resource),
                 event.text("operation_key"), node, event.call_id, event.result,
                 status::date_text(event.changed_at.seconds), event.text("exec-time"),
                 model::status_text(static_cast<int>(event.status)));
    }
  }
  return exit_ok;
}

int show_xml(Call& call) {
  const auto element = edit::find_resource(call.session.document(), call.id);
  if (!element) return report_not_found("Resource", call.id);
  const auto cluster = cluster_state_of(call);
  if (const auto at = scheduler::find_resource(cluster, call.id)) {
    auto lines = status::pacemaker::resource_lines(cluster, *at, false);
    if (lines.empty()) lines = status::pacemaker::resource_lines(cluster, *at, true);
    if (lines.size() > 1) lines.erase(lines.begin());  // the heading of a group, clone or bundle
    for (const auto& line : lines) fmt::print("{}\n", line.substr(std::min(line.find_first_not_of(" *"), line.size())));
  }
  fmt::print("Resource XML:\n{}", xml::print(*element));
  return exit_ok;
}

int show_constraints(Call& call) {
  const auto cluster = cluster_state_of(call);
  const auto at = scheduler::find_resource(cluster, call.id);
  if (!at) return report_not_found("Resource", call.id);
  const bool recursive = call.arguments.has("stack") || call.arguments.has("recursive");
  // Without --force, show the constraints of the outermost group, clone or bundle that contains the resource.
  ConstraintList(cluster, recursive).show(call.arguments.has("force") ? *at : scheduler::top_of(cluster, *at));
  return exit_ok;
}

int why(Call& call) {
  const auto node = call.arguments.value("node");
  std::vector<std::string> names;
  if (!call.id.empty()) {
    names.push_back(call.id);
  } else {
    const auto resources = call.session.document().section("resources");
    for (auto one = xml::first_element(resources); one; one = xml::next_element(one))
      if (std::string_view(one.name()) != "template") names.emplace_back(xml::attribute_or(one, "id"));
  }
  for (const auto& name : names) {
    const auto locations = active_nodes(call.session, name);
    const bool runs = std::any_of(locations.begin(), locations.end(),
                                  [&](const ActiveAt& at) { return node.empty() || at.node == node; });
    fmt::print("Resource {} is {}running{}\n", name, runs ? "" : "not ", node.empty() ? "" : " on host " + node);
    if (!runs) fmt::print("  * {}\n", msg::pacemaker_tool::explain_hint(name));
  }
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker::resource
