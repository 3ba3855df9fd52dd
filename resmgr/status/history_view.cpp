// Reads the operation history of each resource on each node into the cluster view. See resource_view.hpp.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/status/resource_view.hpp"

namespace relevo::status {
namespace {

OperationLine operation_line(const pugi::xml_node& entry) {
  const auto number = [&](const char* name) { return parse_int(xml::attribute_or(entry, name)).value_or(0); };
  OperationLine line;
  line.task = xml::attribute_or(entry, "operation");
  line.call = number("call-id");
  line.rc = static_cast<int>(number("rc-code"));
  line.interval_ms = number("interval");
  line.at = number("last-rc-change");
  line.exec_ms = number("exec-time");
  line.queue_ms = number("queue-time");
  if (line.task == "monitor" && line.interval_ms == 0) line.task = "probe";
  return line;
}

HistoryLine history_line(const std::string& node, const pugi::xml_node& resource) {
  HistoryLine history;
  history.node = node;
  history.resource = xml::attribute_or(resource, "id");
  for (const auto& entry : resource.children("lrm_rsc_op")) {
    auto line = operation_line(entry);
    // Omit probes that found the resource stopped (7 is OCF_NOT_RUNNING).
    if (line.task != "probe" || line.rc != 7) history.operations.push_back(std::move(line));
  }
  std::stable_sort(history.operations.begin(), history.operations.end(),
                   [](const OperationLine& a, const OperationLine& b) { return a.call < b.call; });
  return history;
}

/// Removes the instance number from a history name. Each instance of a unique clone has its own history, as `web:1`.
std::string_view configured_id(std::string_view name) { return name.substr(0, name.find(':')); }

}  // namespace

void put_history(ClusterView& cluster, const cib::Document& document, const scheduler::ClusterState& cluster_state) {
  for (const auto& state : document.section("status").children("node_state")) {
    const std::string node(xml::attribute_or(state, "uname"));
    for (const auto& resource : state.child("lrm").child("lrm_resources").children("lrm_resource")) {
      auto history = history_line(node, resource);
      if (history.operations.empty()) continue;
      const auto known = scheduler::find_resource(cluster_state, configured_id(history.resource));
      history.orphan = !known || cluster_state.resources[*known].orphan;
      if (known) history.threshold = cluster_state.resources[*known].options.migration_threshold.value;
      for (const auto& failures : cluster.fail_counts)
        if (failures.node == node && failures.resource == history.resource) {
          history.fail_count = failures.fail_count;
          history.last_failure = failures.last_failure;
        }
      cluster.history.push_back(std::move(history));
    }
  }
}

}  // namespace relevo::status
