// Formats the scheduler's view of resources, operations and constraints as lists.
#include "cli/resource_admin/lists.hpp"

#include <algorithm>

#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/pacemaker/instance_state.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::cli::resource_admin {
namespace {

using scheduler::ClusterState;
using scheduler::ResourceIndex;

ClusterState cluster_state_of(const session::Session& session) {
  const auto now = io::local_now();
  return scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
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
    if (events[i]->task == scheduler::AgentTask::stop)
      first = model::OpStatus{events[i]->status} < model::OpStatus::done ? i : i + 1;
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

int list_resources(const std::string& root) {
  const auto session = open_cib({.root = root}, Needs::nothing);
  if (!session) return session.error();
  const auto cluster = cluster_state_of(*session);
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
  return pacemaker::exit_ok;
}

int list_operations(const OperationsRequest& request) {
  const auto session = open_cib(request.target, Needs::nothing);
  if (!session) return session.error();
  const auto cluster = cluster_state_of(*session);
  const auto& id = request.target.resource;
  std::vector<const scheduler::ResourceHistory*> records;
  for (const auto& record : cluster.histories) records.push_back(&record);
  std::stable_sort(records.begin(), records.end(), [](const auto* a, const auto* b) { return a->node < b->node; });
  for (const auto* at : records) {
    const auto& record = *at;
    const auto& resource = cluster.resources[record.resource];
    const auto& node = cluster.nodes[record.node].name;
    if (!id.empty() && resource.id != id && record.name != id) continue;
    if (!request.node.empty() && request.node != node) continue;
    std::vector<const scheduler::HistoryEntry*> events;
    for (const auto event : record.entries) events.push_back(&cluster.entries[event]);
    for (auto i = request.all ? 0 : first_relevant_entry(events); i < events.size(); ++i) {
      const auto& event = *events[i];
      fmt::print("{}\t({}):\t {}: {} (node={}, call={}, rc={}, last-rc-change='{}', exec={}ms): {}\n", record.name,
                 status::pacemaker::agent_name(resource), state_name(cluster, record.resource),
                 event.text("operation_key"), node, event.call_id, event.result,
                 status::date_text(event.changed_at.seconds), event.text("exec-time"),
                 model::status_text(static_cast<int>(event.status)));
    }
  }
  return pacemaker::exit_ok;
}

int show_constraints(const ConstraintsRequest& request) {
  const auto session = open_cib(request.target, Needs::resource);
  if (!session) return session.error();
  const auto cluster = cluster_state_of(*session);
  const auto at = scheduler::find_resource(cluster, request.target.resource);
  if (!at) return report_not_found("Resource", request.target.resource);
  ConstraintList(cluster, request.recursive).show(request.only_own ? *at : scheduler::top_of(cluster, *at));
  return pacemaker::exit_ok;
}

}  // namespace relevo::cli::resource_admin
