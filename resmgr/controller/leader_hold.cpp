// Finds resources that may still run on absent nodes, and marks the conflicting actions of a plan as not runnable.
#include "resmgr/controller/leader_hold.hpp"

#include <map>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/attributes/transient.hpp"
#include "resmgr/controller/status.hpp"

namespace relevo::controller {
namespace {

/// The absent node on which a resource may still be active.
struct Left {
  std::string node;
  bool promoted = false;
  bool in_maintenance = false;
};

/// Returns whether the last non-recurring operation shows the resource as active: a stop that has not succeeded, a
/// probe that found it running, or another operation that has succeeded or is pending.
///
/// Op-status -1 is pending. The result codes are 8 for promoted, 190 for degraded, and 191 for degraded and promoted.
bool runs_by(const pugi::xml_node& last) {
  const auto task = xml::attribute_or(last, "operation");
  const auto rc = xml::attribute_or(last, "rc-code");
  const bool pending = xml::attribute_or(last, "op-status") == "-1";
  if (task == "stop") return rc != "0";
  if (task == "monitor") return !pending && (rc == "0" || rc == "8" || rc == "190" || rc == "191");
  return pending || rc == "0";
}

bool is_promoted(const pugi::xml_node& last) {
  const auto rc = xml::attribute_or(last, "rc-code");
  return xml::attribute_or(last, "operation") == "promote" || rc == "8" || rc == "191";
}

/// Returns whether a live migration brought the resource to the node after the operation `last`.
bool arrived_since(const pugi::xml_node& record, const std::string& id, const pugi::xml_node& last) {
  const auto number = [](const pugi::xml_node& entry) {
    return parse_int(xml::attribute_or(entry, "call-id")).value_or(0);
  };
  const auto arrival = xml::child(record, "lrm_rsc_op", id + "_migrate_from_0");
  return arrival && xml::attribute_or(arrival, "rc-code") == "0" && number(arrival) > number(last);
}

/// Returns whether the node is in maintenance mode. Its resources are then not stopped, even if it leaves or is cut
/// off.
bool in_maintenance(const cib::Document& cib, std::string_view id) {
  auto value = attributes::transient(cib, id, "maintenance");
  const auto node = xml::child(cib.section("nodes"), "node", id);
  for (const auto& set : node.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair"))
      if (!value && xml::attribute_or(pair, "name") == "maintenance") value = xml::attribute_or(pair, "value");
  return value && parse_bool(*value).value_or(false);
}

/// Returns the resources that may be active on absent nodes, by their IDs in the history.
///
/// A lost node is included only in maintenance mode. Otherwise fencing or the guard time covers its resources.
std::map<std::string, Left, std::less<>> left_running(const cib::Document& cib) {
  std::map<std::string, Left, std::less<>> all;
  for (const auto& state : cib.section("status").children("node_state")) {
    const auto uuid = xml::attribute_or(state, "id");
    const auto stands = standing(cib, uuid);
    const bool untouched = stands != Standing::member && in_maintenance(cib, uuid);
    if (stands != Standing::left && !untouched) continue;
    for (const auto& resource : state.child("lrm").child("lrm_resources").children("lrm_resource")) {
      const std::string id(xml::attribute_or(resource, "id"));
      const auto last = xml::child(resource, "lrm_rsc_op", id + "_last_0");
      if ((last && runs_by(last)) || arrived_since(resource, id, last))
        all[id] = {std::string(xml::attribute_or(state, "uname")), is_promoted(last), untouched};
    }
  }
  return all;
}

/// Returns whether the action conflicts with the copy in `left`.
///
/// Anonymous clone instances may run on many nodes, so only their promotion conflicts, and only with a promoted copy.
bool must_wait(const planner::Action& action, const Left& left) {
  if (action.kind != planner::ActionKind::resource || !action.runnable || action.node == left.node) return false;
  const bool is_instance = !action.instance.empty() && action.instance != action.resource;
  if (action.task == "promote") return left.promoted || !is_instance;
  return !is_instance && (action.task == "start" || action.task == "migrate_from");
}

}  // namespace

void hold(planner::Action& action, const std::string& why, planner::Plan& plan) {
  action.runnable = false;
  action.reason = why;
  for (auto& placement : plan.placements)
    if (placement.resource == action.instance) placement.blocked = true, placement.reason = why;
}

void hold_starts(const std::string& why, planner::Plan& plan) {
  // Every resource is treated as if it were active and promoted on an unknown node.
  const Left anywhere{"", true};
  for (auto& action : plan.actions)
    if (must_wait(action, anywhere)) hold(action, why, plan);
}

void hold_left_running(const cib::Document& cib, planner::Plan& plan) {
  const auto all = left_running(cib);
  if (all.empty()) return;
  for (auto& action : plan.actions) {
    const auto found = all.find(action.resource);
    if (found == all.end() || !must_wait(action, found->second)) continue;
    const auto& node = found->second.node;
    const auto why = found->second.in_maintenance ? fmt::format("{} is in maintenance and may still run it", node)
                                                  : fmt::format("it still ran on {} when that node left", node);
    hold(action, why, plan);
    plan.warnings.push_back(
        fmt::format("{0}: {2}: it is started nowhere else until {1} is back. If it is surely down there, say so: "
                    "pcs resource refresh {0} node={1}",
                    action.resource, node, why));
  }
}

}  // namespace relevo::controller
