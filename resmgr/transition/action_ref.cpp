// Reads an action's entries from the tables of its plan.
#include "resmgr/transition/action_ref.hpp"

#include <utility>

#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/batched_address.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::transition {

ActionRef::ActionRef(std::shared_ptr<const scheduler::Plan> plan, scheduler::ActionId id)
    : plan_(std::move(plan)),
      id_(id),
      action_(&plan_->actions[id]),
      resource_(&scheduler::resource_at(*plan_, action_->resource)),
      node_(&scheduler::node_name(*plan_, action_->node)) {}

const std::string& ActionRef::peer() const {
  return action_->peer == scheduler::no_entry ? node() : scheduler::node_name(*plan_, action_->peer);
}

bool ActionRef::is_batched() const {
  return model::is_builtin_address_agent(resource_->standard, resource_->provider, resource_->type) &&
         resource_->instance.find(':') == std::string::npos &&
         (action_->parameters == scheduler::no_entry || model::are_batchable(plan_->attributes[action_->parameters]));
}

AgentAttributes ActionRef::attributes() const {
  constexpr std::string_view meta_prefix = "CRM_meta_";
  AgentAttributes split;
  for (auto& [name, value] : scheduler::attributes_of(*plan_, *action_)) {
    if (name.starts_with(meta_prefix))
      split.meta.emplace(name.substr(meta_prefix.size()), std::move(value));
    else if (name != "crm_feature_set")
      split.parameters.emplace(std::move(name), std::move(value));
  }
  return split;
}

void ActionRef::release_plan() {
  if (plan_->actions.size() == 1) return;
  auto own = std::make_shared<scheduler::Plan>();
  auto& action = own->actions.emplace_back(*action_);
  const auto keep = [](std::uint32_t& index, const auto& from, auto& to) {
    if (index == scheduler::no_entry) return;
    to.push_back(from[index]);
    index = static_cast<std::uint32_t>(to.size() - 1);
  };
  keep(action.resource, plan_->resources, own->resources);
  for (auto* node : {&action.node, &action.via, &action.peer, &action.host}) keep(*node, plan_->nodes, own->nodes);
  for (auto* set : {&action.parameters, &action.meta, &action.told}) keep(*set, plan_->attributes, own->attributes);
  action.after.clear();
  action.because = {};
  action.hold = scheduler::no_entry;
  const auto id = id_;
  *this = ActionRef(std::move(own), 0);
  id_ = id;
}

}  // namespace relevo::transition
