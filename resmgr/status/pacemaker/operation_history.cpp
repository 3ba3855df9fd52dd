// Selects the history entries that the status shows as operations, failed actions and refused probes.
// The scheduler parses the entries and decides which failures have expired.
#include "resmgr/status/pacemaker/operation_history.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/status/pacemaker/instance_state.hpp"

namespace relevo::status {
namespace {

using model::OpStatus;
using scheduler::HistoryEntry;

/// Returns whether the entry is displayed as `probe`. The legacy action `asyncmon` keeps its own name.
bool is_named_probe(const HistoryEntry& entry) { return entry.operation == "monitor" && entry.interval.count() == 0; }

/// Returns whether the exit code says that the agent cannot run the resource on this node.
bool is_refusal(const HistoryEntry& entry) {
  return entry.result == model::ocf_invalid_parameter || entry.result == model::ocf_not_installed;
}

/// Returns whether the entry is listed as a failed action.
///
/// A probe only discovers the state. It has not failed if it finds the resource active, stopped or unable to run.
bool is_failed_action(const HistoryEntry& entry) {
  const OpStatus status = entry.status;
  if (entry.expired || status <= OpStatus::pending || status == OpStatus::cancelled) return false;
  const bool is_probe = entry.task == scheduler::AgentTask::monitor && entry.interval.count() == 0;
  if (is_probe && (status == OpStatus::not_installed || is_refusal(entry) || entry.result == model::ocf_ok ||
                   entry.result == model::ocf_not_running || entry.result == model::ocf_promoted))
    return false;
  return entry.result != entry.expected || status != OpStatus::done;
}

OperationLine operation_line(const HistoryEntry& entry) {
  OperationLine line;
  line.task = is_named_probe(entry) ? "probe" : entry.operation;
  line.call = entry.call_id;
  line.interval_ms = entry.interval.count();
  line.at = entry.changed_at.seconds;
  line.exec_ms = parse_int(entry.text("exec-time")).value_or(0);
  line.queue_ms = parse_int(entry.text("queue-time")).value_or(0);
  line.rc = entry.result;
  line.expected_rc = entry.expected;
  line.status = static_cast<int>(entry.status);
  return line;
}

/// Appends the histories of the status section to ClusterStatus::history and ClusterStatus::failed.
class OperationLister {
 public:
  OperationLister(ClusterStatus& status, const scheduler::ClusterState& cluster) : status_(status), cluster_(cluster) {
    for (const auto& history : cluster.histories) {
      const auto& node = cluster.nodes[history.node];
      if (!node.online) continue;
      for (const auto at : history.entries)
        if (is_failed_action(cluster.entries[at])) failures_.emplace(node.name, cluster.entries[at].text("id"));
    }
  }

  /// Adds the history of one resource on a node.
  void add(std::string_view node, op_history::ResourceEntries recorded) {
    const auto resource = recorded.id();
    HistoryLine history;
    for (const auto stored : recorded.entries()) {
      const auto entry = scheduler::read_history_entry(stored.element());
      // A notification does not change the state of a resource, even if it fails.
      if (entry.operation == "notify") continue;
      if (!failures_.empty() && failures_.contains({node, entry.text("id")})) add_failure(node, resource, entry);
      // A probe that found the resource stopped is not listed.
      if (!is_named_probe(entry) || entry.result != model::ocf_not_running)
        history.operations.push_back(operation_line(entry));
    }
    if (history.operations.empty()) return;
    std::stable_sort(history.operations.begin(), history.operations.end(),
                     [](const OperationLine& a, const OperationLine& b) { return a.call < b.call; });
    history.node = node;
    history.resource = resource;
    auto known = scheduler::find_resource(cluster_, model::primitive_id(resource));
    // The implicit resources of a bundle are recorded under the names of their instances.
    if (!known)
      for (const auto& instance : cluster_.instances)
        if (instance.name == resource) known = instance.resource;
    history.orphan = !known || cluster_.resources[*known].orphan;
    if (known) history.threshold = std::to_string(cluster_.resources[*known].options.migration_threshold.value);
    for (const auto& count : status_.fail_counts)
      if (count.node == node && count.resource == resource) {
        history.fail_count = count.fail_count;
        history.last_failure = count.last_failure;
      }
    status_.history.push_back(std::move(history));
  }

 private:
  /// A failed operation can have two entries, such as `A_last_0` and `A_last_failure_0`. Only the first is listed.
  void add_failure(std::string_view node, std::string_view resource, const HistoryEntry& entry) {
    if (!listed_.emplace(node, resource, entry.operation, entry.interval.count()).second) return;
    const auto operation = operation_line(entry);
    FailedAction failed;
    failed.resource = resource;
    failed.node = node;
    failed.task = entry.operation;
    failed.interval_ms = operation.interval_ms;
    failed.at = operation.at;
    failed.exec_ms = operation.exec_ms;
    failed.queue_ms = operation.queue_ms;
    failed.rc = entry.result;
    failed.status = static_cast<int>(entry.status);
    failed.call = static_cast<int>(entry.call_id);
    failed.exit_reason = model::without_embedded_secrets(entry.text("exit-reason"));
    status_.failed.push_back(std::move(failed));
  }

  ClusterStatus& status_;
  const scheduler::ClusterState& cluster_;
  /// The node name and the entry ID of each failed action on an online node.
  std::set<std::pair<std::string_view, std::string_view>> failures_;
  /// The node, resource, action and interval of each failure that is listed already.
  std::set<std::tuple<std::string_view, std::string_view, std::string_view, std::int64_t>> listed_;
};

void add_refused_probes(ClusterStatus& status, const scheduler::ClusterState& cluster) {
  std::set<std::string_view> active_or_disabled;
  for (const auto& line : status.resources)
    if (!line.nodes.empty() || line.disabled) active_or_disabled.insert(model::primitive_id(line.id));
  for (const auto& history : cluster.histories) {
    const auto& resource = cluster.resources[history.resource];
    const auto& node = cluster.nodes[history.node];
    if (!history.banned_here || !node.online || active_or_disabled.contains(resource.id)) continue;
    for (const auto at : history.entries) {
      const auto& entry = cluster.entries[at];
      auto reason = entry.text("exit-reason");
      // The status line of a member of a clone may not show the result of its probe, and none names the node.
      if (reason.empty() && resource.parent) reason = pacemaker::problem_of(cluster, history);
      if (!is_refusal(entry) || entry.expired || is_failed_action(entry) || reason.empty()) continue;
      status.refused_probes.push_back({std::string(resource.id), std::string(node.name), std::string(reason)});
      break;
    }
  }
}

}  // namespace

void add_operation_history(ClusterStatus& status, const scheduler::ClusterState& cluster,
                           const pugi::xml_node& status_section) {
  // crm_mon lists operations in the order of the status section, and includes nodes that are no longer configured.
  // The tables of ClusterState have neither that order nor those nodes.
  OperationLister lister(status, cluster);
  for (const auto& state : status_section.children("node_state"))
    for (const auto resource : op_history::NodeHistory(state).resources())
      lister.add(xml::attribute_or(state, "uname"), resource);
  add_refused_probes(status, cluster);
}

}  // namespace relevo::status
