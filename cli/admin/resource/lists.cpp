// Formats the scheduler's view of resources, operations and constraints as lists.
#include "cli/admin/resource/lists.hpp"

#include <algorithm>
#include <set>

#include "cli/admin/resource/lookup.hpp"
#include "cli/admin/resource/resources_xml.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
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
  ConstraintList(const ClusterState& cluster, bool recursive)
      : cluster_(cluster), recursive_(recursive), xml_(pacemaker::xml_result().append_child("constraints")) {}

  void show(ResourceIndex resource) {
    show_locations(resource, 0);
    show_colocations(resource, 0, true);
    visited_.clear();
    show_colocations(resource, 0, false);
  }

 private:
  static void put(std::size_t depth, const std::string& text) {
    pacemaker::write_line("{}{}", std::string(2 * depth, ' '), text);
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
        pacemaker::add_element(xml_, "rsc_location",
                               {{"node", cluster_.nodes[node].name},
                                {"rsc", cluster_.resources[resource].id},
                                {"id", location.id},
                                {"score", model::to_string(score)}});
      }
  }

  /// Returns the name of a colocation's role, or an empty string if it applies to all roles.
  static std::string_view role_name(scheduler::Role role) {
    if (role == scheduler::Role::promoted) return "Promoted";
    return role == scheduler::Role::unpromoted ? "Unpromoted" : "";
  }

  void show_colocation(const scheduler::Colocation& colocation, std::size_t depth, bool dependents) {
    const auto dependent = cluster_.resources[colocation.dependent].id,
               primary = cluster_.resources[colocation.primary].id;
    const auto score = model::to_string(colocation.score);
    const auto role = role_name(colocation.primary_role);
    put(depth, fmt::format("* {} (score={}, {}id={})", dependents ? dependent : primary, score,
                           role.empty() ? "" : fmt::format("{} role={}, ", dependents ? "needs" : "with", role),
                           colocation.id));
    const auto element = pacemaker::add_element(
        xml_, "rsc_colocation", {{"id", colocation.id}, {"rsc", dependent}, {"with-rsc", primary}, {"score", score}});
    pacemaker::add_optional_attribute(element, "node-attribute", colocation.node_attribute);
    pacemaker::add_optional_attribute(element, "rsc-role", role_name(colocation.dependent_role));
    pacemaker::add_optional_attribute(element, "with-rsc-role", role);
  }

  /// Prints the dependent resources, or else the primary resources, each with its location constraints.
  void show_colocations(ResourceIndex resource, std::size_t depth, bool dependents) {
    visited_.insert(resource);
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
      if (visited_.contains(other)) {
        put(depth + 1, fmt::format("* {} (id={} - loop)", cluster_.resources[other].id, colocation.id));
        continue;
      }
      show_colocation(colocation, depth + 1, dependents);
      show_locations(other, depth + 2);
      if (recursive_) show_colocations(other, depth + 2, dependents);
    }
  }

  const ClusterState& cluster_;
  bool recursive_;
  pugi::xml_node xml_;
  std::set<ResourceIndex> visited_;  ///< the resources whose colocations have been listed
};

void write_operation(const ClusterState& cluster, const scheduler::ResourceHistory& history,
                     const scheduler::HistoryEntry& entry) {
  const auto agent = status::pacemaker::agent_name(cluster.resources[history.resource]);
  const auto node = cluster.nodes[history.node].name, key = entry.text("operation_key");
  const auto date = status::date_text(entry.changed_at.seconds);
  const auto outcome = model::status_text(static_cast<int>(entry.status));
  pacemaker::write_line("{}\t({}):\t {}: {} (node={}, call={}, rc={}, last-rc-change='{}', exec={}ms): {}",
                        history.name, agent, state_name(cluster, history.resource), key, node, entry.call_id,
                        entry.result, date, entry.text("exec-time"), outcome);
  auto list = pacemaker::xml_result().child("operations");
  if (!list) list = pacemaker::xml_result().append_child("operations");  // The schema does not allow an empty list.
  pacemaker::add_element(list, "operation",
                         {{"op", key},
                          {"node", node},
                          {"call", std::to_string(entry.call_id)},
                          {"rc", std::to_string(entry.result)},
                          {"status", outcome},
                          {"rsc", history.name},
                          {"agent", agent},
                          {"last-rc-change", date},
                          {"exec-time", std::to_string(parse_uint(entry.text("exec-time")).value_or(0))}});
}

}  // namespace

int list_resources(const std::string& root) {
  const auto session = open_cib({.root = root}, Needs::nothing);
  if (!session) return session.error();
  const auto cluster = cluster_state_of(*session);
  pacemaker::write_line("Full List of Resources:");
  add_resource_status(pacemaker::xml_result().append_child("resources"), cluster);
  bool any = false;
  for (std::uint32_t i = 0; i < cluster.resources.size(); ++i) {
    const auto& resource = cluster.resources[ResourceIndex(i)];
    if (resource.parent || resource.part != scheduler::BundlePart::none) continue;
    for (const auto& line : status::pacemaker::resource_lines(cluster, ResourceIndex(i), !resource.orphan)) {
      pacemaker::write_line("{}", without_nodes(line, cluster));
      any = true;
    }
  }
  if (!any) pacemaker::write_line("  * No resources");
  return pacemaker::exit_ok;
}

int list_operations(const OperationsRequest& request) {
  const auto session = open_cib(request.target, Needs::nothing);
  if (!session) return session.error();
  const auto cluster = cluster_state_of(*session);
  const auto& id = request.target.resource;
  const auto only_node = full_node_name(*session, request.node);
  if (!only_node) return report_not_found("Node", request.node);
  std::vector<const scheduler::ResourceHistory*> records;
  for (const auto& record : cluster.histories) records.push_back(&record);
  std::stable_sort(records.begin(), records.end(), [](const auto* a, const auto* b) { return a->node < b->node; });
  for (const auto* at : records) {
    const auto& record = *at;
    const auto& resource = cluster.resources[record.resource];
    const auto& node = cluster.nodes[record.node].name;
    if (!id.empty() && resource.id != id && record.name != id) continue;
    if (!only_node->empty() && *only_node != node) continue;
    std::vector<const scheduler::HistoryEntry*> events;
    for (const auto event : record.entries) events.push_back(&cluster.entries[event]);
    for (auto i = request.all ? 0 : first_relevant_entry(events); i < events.size(); ++i)
      write_operation(cluster, record, *events[i]);
  }
  return pacemaker::exit_ok;
}

int show_constraints(const ConstraintsRequest& request) {
  const auto session = open_cib(request.target, Needs::resource);
  if (!session) return session.error();
  const auto cluster = cluster_state_of(*session);
  const auto at = find_named_resource(cluster, request.target.resource);
  if (!at) return report_not_found("Resource", request.target.resource);
  ConstraintList(cluster, request.recursive).show(request.only_own ? *at : scheduler::top_of(cluster, *at));
  return pacemaker::exit_ok;
}

}  // namespace relevo::cli::resource_admin
