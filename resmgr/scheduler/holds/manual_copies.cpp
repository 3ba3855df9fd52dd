// Reads the copies from the notices of the nodes.
#include "resmgr/scheduler/holds/manual_copies.hpp"

#include <set>
#include <string>

#include "common/message/codes/unit_guard.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/unit_notices.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/scheduler/holds/held_actions.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::scheduler {
namespace {

const std::string& outermost_name(const PlannedResource& resource) {
  return resource.inside.empty() ? resource.name : resource.inside.back();
}

void hold_beside_copy(const std::string& unit, const std::string& node, Plan& plan) {
  const auto starts_elsewhere = [&](const Action& action) {
    return activates(action.task) && node_of_action(plan, action) != node &&
           conflicts_with_instance(plan, action, node, false);
  };
  std::set<std::string> services;
  for (const Action& action : plan.actions)
    if (const auto& resource = resource_at(plan, action.resource); starts_elsewhere(action) &&
                                                                   model::agent_class(resource.standard).uses_systemd &&
                                                                   model::full_unit_name(resource.type) == unit)
      services.insert(outermost_name(resource));
  for (Action& action : plan.actions)
    if (starts_elsewhere(action) && services.contains(outermost_name(plan.resources[action.resource])))
      withhold_activation(plan, action, msg::unit_guard::held_by_manual_copy(unit, node),
                          msg::unit_guard::end_manual_copy(unit, node));
}

}  // namespace

void hold_beside_manual_copies(const cib::Document& document, Plan& plan) {
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& pair : state.child("transient_attributes").child("instance_attributes").children("nvpair"))
      if (xml::attribute_or(pair, "name") == cib::unit_notice)
        for (const auto& unit : cib::manual_copies(xml::attribute_or(pair, "value")))
          hold_beside_copy(unit, std::string(xml::attribute_or(state, "uname")), plan);
}

}  // namespace relevo::scheduler
