// Finds resources that may still run on absent nodes, and withholds the conflicting actions of a plan.
//
// The history is read from the CIB and not from ClusterState, because the question differs. ClusterState says which
// role needs recovery, and applies failure-timeout and on-fail. This file asks whether anything proves a stop.
#include "resmgr/scheduler/holds/absent_nodes.hpp"

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/planner.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/rules/attribute_reader.hpp"
#include "resmgr/scheduler/holds/held_actions.hpp"

namespace relevo::scheduler {
namespace {

/// The absent node on which a resource may still be active.
struct AbsentCopy {
  std::string node;
  bool promoted = false;
  bool in_maintenance = false;
};

/// Returns whether the node is in maintenance mode. Its resources are then not stopped, even if it leaves or is cut
/// off.
bool is_node_in_maintenance(const cib::Document& cib, std::string_view id) {
  if (const auto value = attributes::transient(cib, id, "maintenance")) return parse_bool(*value).value_or(false);
  const auto node = xml::child(cib.section("nodes"), "node", id);
  // A rule may have been true when the node was lost, so every possible value counts.
  return std::ranges::any_of(rules::AttributeReader(node).possible_values({node}, "instance_attributes", "maintenance"),
                             [](const auto& setting) { return parse_bool(setting.value).value_or(false); });
}

/// Returns the resources that may be active on absent nodes, by their IDs in the history.
///
/// A lost node is included only in maintenance mode. Otherwise fencing or the guard time covers its resources.
std::multimap<std::string, AbsentCopy> copies_on_absent_nodes(const cib::Document& cib) {
  std::multimap<std::string, AbsentCopy> all;
  for (const auto& state : cib.section("status").children("node_state")) {
    const auto uuid = xml::attribute_or(state, "id");
    const auto membership = cib::read_membership(state);
    const bool is_member = membership.is_member && membership.has_controller;
    const bool has_left = !membership.is_member && !membership.is_expected;
    const bool is_unmanaged = !is_member && is_node_in_maintenance(cib, uuid);
    if (!has_left && !is_unmanaged) continue;
    for (const auto resource : op_history::NodeHistory(state).resources())
      if (op_history::may_be_active(resource))
        all.emplace(resource.id(), AbsentCopy{std::string(xml::attribute_or(state, "uname")),
                                              op_history::may_be_promoted(resource), is_unmanaged});
    // A cleanup has erased these histories, and the node was lost before their probes ended.
    for (auto& id : words(attributes::transient(cib, uuid, model::erased_history_attribute).value_or("")))
      if (!op_history::has_known_state(op_history::NodeHistory(state).find(id)))
        all.emplace(std::move(id), AbsentCopy{std::string(xml::attribute_or(state, "uname")), true, is_unmanaged});
  }
  return all;
}

}  // namespace

bool has_resources_on_absent_nodes(const cib::Document& document) { return !copies_on_absent_nodes(document).empty(); }

void hold_if_active_on_absent_node(const cib::Document& document, const std::set<std::string>& ignored_nodes,
                                   Plan& plan) {
  auto all = copies_on_absent_nodes(document);
  std::erase_if(all, [&](const auto& copy) { return ignored_nodes.contains(copy.second.node); });
  if (all.empty()) return;
  for (Action& action : plan.actions) {
    if (!activates(action.task)) continue;
    const std::string& resource = plan.resources[action.resource].name;
    // An anonymous clone can have an instance on each absent node.
    const auto [first, end] = all.equal_range(resource);
    const auto found = std::find_if(first, end, [&](const auto& copy) {
      return conflicts_with_instance(plan, action, copy.second.node, copy.second.promoted);
    });
    if (found == end) continue;
    const auto& node = found->second.node;
    const auto why = found->second.in_maintenance ? msg::controller::blocked_by_maintenance(node)
                                                  : msg::controller::blocked_by_departed_node(node);
    withhold_activation(plan, action, why, msg::planner::confirm_stop_advice(resource, node));
    plan.warnings.push_back(msg::event::active_on_absent_node(resource, why, node));
  }
}

}  // namespace relevo::scheduler
