// Builds small CIBs with explicit operation histories, for the tests of the plan checker and of the scheduler's safety.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "resmgr/cib/document.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::plan_check::testing {

using Settings = std::map<std::string, std::string>;

/// The result of one operation in a history.
struct Operation {
  std::string task;
  int rc = 0, expected = 0, interval_ms = 0;
  int status = 0;  ///< -1 is pending, 2 is a timeout
  Settings parameters{};
  std::string extra{};  ///< further XML attributes
};

inline Operation pending(const std::string& task) { return {task, 193, 0, 0, -1}; }
inline Operation failed(const std::string& task) { return {task, 1}; }
inline Operation timed_out(const std::string& task) { return {task, 1, 0, 0, 2}; }

/// A cluster of the nodes n1, n2 and n3, with quorum and without fencing. Each primitive has been probed on each node.
class TestCib {
 public:
  Settings properties{{"stonith-enabled", "false"}};
  std::map<std::string, Settings> attributes, capacities;  ///< by node
  std::set<std::string> lost, remote_nodes;
  std::string resources, constraints, schema = "pacemaker-3.9";
  std::map<std::string, std::map<std::string, std::vector<Operation>>> history;  ///< by resource, then by node

  std::string pairs(const std::string& tag, const Settings& settings) {
    std::string text;
    for (const auto& [name, value] : settings)
      text += fmt::format("<nvpair id='id{}' name='{}' value='{}'/>", ++ids_, name, value);
    return text.empty() ? text : fmt::format("<{0} id='id{1}'>{2}</{0}>", tag, ++ids_, text);
  }

  std::string operation(const std::string& attributes_text) {
    return fmt::format("<operations><op id='id{}' {}/></operations>", ++ids_, attributes_text);
  }

  std::string primitive(const std::string& id, const std::string& content = "",
                        const std::string& agent = "class='ocf' provider='pacemaker' type='Stateful'") {
    for (const char* node : {"n1", "n2", "n3"}) history[id][node] = {{"monitor", 7, 7}};
    return fmt::format("<primitive id='{}' {}>{}</primitive>", id, agent, content);
  }

  void add(const std::string& id, const std::string& content = "") { resources += primitive(id, content); }

  /// Adds the clone `ID-clone` of the primitive `ID`.
  void add_clone(const std::string& id, const Settings& meta, const std::string& content = "") {
    resources +=
        fmt::format("<clone id='{}-clone'>{}{}</clone>", id, pairs("meta_attributes", meta), primitive(id, content));
  }

  /// Turns fencing on and adds a device that runs on n3.
  void add_fence_device(const std::string& id, const std::string& content = "") {
    properties["stonith-enabled"] = "true";
    resources += primitive(id, content, "class='stonith' type='fence_dummy'");
    history[id]["n3"] = {{"start"}};
    prefer(id, "n3", "INFINITY");
  }

  void constrain(const std::string& tag, const std::string& attributes_text) {
    constraints += fmt::format("<{} id='id{}' {}/>", tag, ++ids_, attributes_text);
  }

  void prefer(const std::string& resource, const std::string& node, const std::string& score) {
    constrain("rsc_location", fmt::format("rsc='{}' node='{}' score='{}'", resource, node, score));
  }

  cib::Document document() {
    std::string nodes, status;
    for (const std::string node : {"n1", "n2", "n3"}) {
      nodes +=
          fmt::format("<node id='{}' uname='{}'>{}</node>", node.back(), node, pairs("utilization", capacities[node]));
      const bool up = !lost.contains(node);
      status += fmt::format(
          "<node_state id='{0}' uname='{1}' in_ccm='{2}' crmd='{3}' join='{4}' expected='member'>"
          "<transient_attributes id='{0}'>{5}</transient_attributes>"
          "<lrm id='{0}'><lrm_resources>{6}</lrm_resources></lrm></node_state>",
          node.back(), node, up, up ? "online" : "offline", up ? "member" : "down",
          pairs("instance_attributes", attributes[node]), history_of(node));
    }
    for (const std::string& node : remote_nodes)
      status += fmt::format(
          "<node_state id='{0}' uname='{0}' remote_node='true'><lrm id='{0}'><lrm_resources>{1}</lrm_resources></lrm>"
          "</node_state>",
          node, history_of(node));
    auto parsed = cib::Document::parse(fmt::format(
        "<cib have-quorum='1' validate-with='{}'><configuration><crm_config>{}</crm_config><nodes>{}</nodes>"
        "<resources>{}</resources><constraints>{}</constraints></configuration><status>{}</status></cib>",
        schema, pairs("cluster_property_set", properties), nodes, resources, constraints, status));
    if (!parsed) FAIL(parsed.error().message);
    return std::move(*parsed);
  }

 private:
  std::string history_of(const std::string& node) {
    std::string text;
    for (auto& [resource, by_node] : history) {
      std::string entries;
      int call = 0;
      for (const Operation& op : by_node[node]) {
        const auto digest =
            model::operation_digest(op.parameters, std::chrono::milliseconds(op.interval_ms), std::chrono::seconds(20));
        entries += fmt::format(
            "<lrm_rsc_op id='{0}_{1}_{2}' operation='{1}' call-id='{3}' rc-code='{4}' op-status='{5}' interval='{6}' "
            "transition-key='1:1:{7}:x' last-rc-change='1000' op-digest='{8}' {9}/>",
            resource, op.task, ++ids_, op.status == -1 ? -1 : ++call, op.rc, op.status, op.interval_ms, op.expected,
            digest, op.extra);
      }
      if (!entries.empty()) text += fmt::format("<lrm_resource id='{}'>{}</lrm_resource>", resource, entries);
    }
    return text;
  }

  int ids_ = 0;
};

inline scheduler::Plan plan_for(const cib::Document& document) {
  auto plan = scheduler::plan(document, WallTime{2000}, {.holds = std::nullopt});
  REQUIRE(plan);
  return std::move(*plan);
}

/// Returns `start web n1`, `cancel web n1`, `fence n1` or `unfence n1`.
inline std::string name_of(const scheduler::Plan& plan, const scheduler::Action& action) {
  using scheduler::Task;
  if (action.node == scheduler::no_entry) return "milestone";
  const std::string& node = plan.nodes[action.node].name;
  if (action.resource == scheduler::no_entry)
    return fmt::format("{} {}",
                       action.task == Task::fence     ? "fence"
                       : action.task == Task::unfence ? "unfence"
                                                      : "shutdown",
                       node);
  return fmt::format("{} {} {}", action.task == Task::probe ? "probe" : scheduler::operation_name(action.task),
                     plan.resources[action.resource].name, node);
}

/// Returns the action with that name, or null.
inline scheduler::Action* find_action(scheduler::Plan& plan, const std::string& name) {
  for (scheduler::Action& action : plan.actions)
    if (name_of(plan, action) == name) return &action;
  return nullptr;
}

}  // namespace relevo::plan_check::testing
