// Rejects the devices, parameters and agent output for which "off" might not mean that the node has no power.
#include "resmgr/executor/power_status.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/fencing.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/redfish.hpp"

namespace relevo::executor {
namespace {

using model::value_in;

/// Agents accept `missing_as_off` and `missing-as-off` alike. A value that is not clearly false counts as set.
bool is_flag_set(const Operation& op, const FenceAgent& agent, const std::string& name) {
  auto value = parameter_of(op, name);
  if (const auto known = agent.parameters.find(name); !value && known != agent.parameters.end()) value = known->second;
  return value && !value->empty() && parse_bool(*value).value_or(true);
}

/// Returns whether the call selects the target by its plug. A management board controls one server, and ignores the
/// plug when its own address is configured.
bool selects_target_by_plug(const Operation& op, const FenceAgent& agent) {
  if (port_argument_of(op, agent).empty() || value_in(op.meta, "port").empty()) return false;
  return agent.actions.contains("list") || !(parameter_of(op, "ip") || parameter_of(op, "ipaddr"));
}

}  // namespace

bool has_purpose(const Operation& op, std::string_view purpose) { return value_in(op.meta, "purpose") == purpose; }

Status check_reports_power(const Operation& op, const FenceAgent& agent) {
  if (!agent.actions.contains("status")) return fail(msg::fencing::no_status_action(op.type));
  if (agent.is_storage()) return fail(msg::fencing::no_power_control(op.type));
  // `status_file` identifies a copy of fence_dummy under another name.
  if (model::has_unreliable_status(op.type) || agent.parameters.contains("status_file"))
    return fail(msg::fencing::unreliable_status(op.type));
  for (const auto* name : {"missing_as_off", "network_fencing"})
    if (is_flag_set(op, agent, name)) return fail(msg::fencing::unreliable_status_with_parameter(name, op.type));
  if (op.type == model::redfish_agent && parameter_of(op, model::redfish_system_parameter).value_or("").empty())
    return fail(msg::fencing::unreliable_status_without_parameter(model::redfish_system_parameter, op.type));
  // An inverted relay is configured with pcmk_off_action=on. Its "off" means that the node has power.
  for (const auto* task : {"status", "off", "on"})
    if (model::agent_action(op.parameters, task) != task) return fail(msg::fencing::action_replaced(task));
  if (op.meta.contains("shared") && !selects_target_by_plug(op, agent))
    return fail(msg::fencing::shared_device_reports_one_machine());
  return {};
}

bool reports_off(const ChildDone& done) {
  if (done.timed_out || done.signal != 0 || done.exit_code != fence_status_off) return false;
  const auto out = to_lower(trim(done.out));
  const auto err = to_lower(trim(done.err));
  // An agent may report the state by its exit code alone, but then it must print nothing at all.
  if (out.empty()) return err.empty();
  if (err.find("error") != std::string::npos) return false;
  // `Status: OFF` from the library of fence-agents, or a line of a list that ends with the state.
  return out.substr(out.find_last_of(" \t\n,:=") + 1) == "off";
}

void mark_power_off(OperationResult& result) {
  result.rc = model::ocf_not_running;
  result.status = model::OpStatus::done;
  result.operation.meta[model::power_off_mark] = "true";
}

}  // namespace relevo::executor
