// Reads fence agent metadata, checks whether an action is allowed, builds the agent's input and interprets its output.
#include "resmgr/executor/fence_agent.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/executor/agent_output.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/power_status.hpp"
#include "resmgr/executor/private_parameters.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {
namespace {

using model::value_in;

/// Returns whether the parameter configures the cluster's use of the device. Such parameters are not passed to the
/// agent.
bool is_cluster_parameter(const std::string& name) {
  return name.starts_with("pcmk_") || name == "priority" || name == "provides" || name == "stonith-timeout";
}

/// Returns the exit reason from standard error. That is the first error line, because later errors follow from it.
/// Without one it is the last line, because earlier lines report progress.
std::string_view reason_in(std::string_view err) {
  std::string_view last;
  while (!err.empty()) {
    const auto end = std::min(err.find('\n'), err.size());
    const auto line = strip_timestamp(trim(err.substr(0, end)));
    if (!line.empty()) last = line;
    if (constexpr std::string_view error = "ERROR:"; equals_ignoring_case(line.substr(0, error.size()), error))
      return trim(line.substr(error.size()));
    err.remove_prefix(std::min(end + 1, err.size()));
  }
  return last;
}

/// Returns whether the output of `list` contains the name. Agents separate names by commas, semicolons or blanks. The
/// name of a virtual machine can itself contain blanks, so only the characters around a match are examined.
bool contains_name(const std::string& lower_case_list, std::string_view name) {
  constexpr std::string_view separators = " \t\r\n,;";
  const auto wanted = to_lower(name);
  const auto is_boundary = [&](std::size_t at) {
    return at >= lower_case_list.size() || separators.find(lower_case_list[at]) != std::string_view::npos;
  };
  if (wanted.empty()) return false;
  for (auto at = lower_case_list.find(wanted); at != std::string::npos; at = lower_case_list.find(wanted, at + 1))
    if ((at == 0 || is_boundary(at - 1)) && is_boundary(at + wanted.size())) return true;
  return false;
}

/// Returns whether the list contains the target's name or all of its plugs.
bool lists_target(std::string_view out, const Operation& op) {
  const auto list = to_lower(out);
  const auto port = value_in(op.meta, "port");
  // A power check is about the plugs. The name beside another plug would make a mistake in the host map look valid.
  if (!has_purpose(op, model::call_purpose::check_power) && contains_name(list, value_in(op.meta, "target")))
    return true;
  const auto plugs = split(port.empty() ? value_in(op.meta, "target") : port, ',');
  return std::all_of(plugs.begin(), plugs.end(), [&](const auto& plug) { return contains_name(list, plug); });
}

/// The program `stonith` takes the action as an option, and the plugin's parameters from the environment.
void prepare_glue_call(const Operation& op, Spawn& spawn) {
  spawn.program = model::glue_program;
  spawn.arguments = {"-t", op.type, "-E"};
  const auto action = action_of(op);
  if (action == "monitor" || action == "list") {
    spawn.arguments.emplace_back(action == "list" ? "-l" : "-S");
  } else {
    const auto port = value_in(op.meta, "port");
    spawn.arguments.insert(spawn.arguments.end(), {"-T", action == "reboot" ? "reset" : action, "--",
                                                   std::string(port.empty() ? value_in(op.meta, "target") : port)});
  }
  for (const auto& [name, value] : op.parameters)
    if (!is_cluster_parameter(name) && !name.empty() && name.find('=') == std::string::npos)
      spawn.environment.emplace(name, value);
}

}  // namespace

std::optional<std::string_view> parameter_of(const Operation& op, std::string name) {
  auto found = op.parameters.find(name);
  std::replace(name.begin(), name.end(), '_', '-');
  if (found == op.parameters.end()) found = op.parameters.find(name);
  return found == op.parameters.end() ? std::nullopt : std::optional<std::string_view>(found->second);
}

bool is_fence_device(const Operation& op) { return model::is_fence_class(op.klass); }

bool is_fence_call(const Operation& op) {
  static constexpr std::array<std::string_view, 5> tasks{"list", "status", "off", "on", "reboot"};
  return is_fence_device(op) && std::find(tasks.begin(), tasks.end(), op.task) != tasks.end();
}

bool is_off_or_reboot(const Operation& op) { return op.task == "off" || op.task == "reboot"; }

Result<FenceAgent> read_fence_agent(std::string_view metadata) {
  xml::Limits limits;
  limits.doctype = true;
  const auto tree = xml::parse(metadata, limits);
  if (!tree) return pass(tree.error());
  const auto top = (*tree)->document_element();
  FenceAgent agent;
  for (const auto& action : top.child("actions").children("action")) {
    const auto name = xml::attribute_or(action, "name");
    agent.actions.emplace(name);
    if (name != "on") continue;
    const auto is_set = [&](const char* flag) { return parse_bool(xml::attribute_or(action, flag)).value_or(false); };
    agent.on_target = is_set("on_target");
    agent.automatic = is_set("automatic") || is_set("required");  // `required` is the older name
  }
  if (agent.actions.empty()) return fail(ErrorKind::invalid, msg::fencing::metadata_without_actions());
  for (const auto& parameter : top.child("parameters").children("parameter"))
    agent.parameters.emplace(xml::attribute_or(parameter, "name"),
                             xml::attribute_or(parameter.child("content"), "default"));
  agent.private_parameters = read_private_parameters(metadata);
  agent.port = agent.parameters.contains("port") ? "port" : agent.parameters.contains("plug") ? "plug" : "";
  return agent;
}

FenceAgent glue_plugin_agent() { return {{"list", "monitor", "off", "on", "reboot"}}; }

std::string action_of(const Operation& op) {
  return model::agent_action(op.parameters, is_fence_call(op) ? op.task : "monitor");
}

std::string port_argument_of(const Operation& op, const FenceAgent& agent) {
  const auto argument = value_in(op.parameters, "pcmk_host_argument");
  return argument.empty() ? agent.port : equals_ignoring_case(argument, "none") ? "" : std::string(argument);
}

Status check_action(const Operation& op, const FenceAgent& agent, const std::string& local_node) {
  const auto action = action_of(op);
  // An action that the administrator has named is tried even if the metadata omits it, as it does `enable`.
  const bool is_standard = action == (is_fence_call(op) ? op.task : "monitor") || model::is_glue_plugin(op.type);
  if (is_standard && !agent.actions.empty() && !agent.actions.contains(action))
    return fail(msg::fencing::action_unsupported(op.type, action));
  if (has_purpose(op, model::call_purpose::check_power) || has_purpose(op, model::call_purpose::restore_power))
    return check_reports_power(op, agent);
  if (has_purpose(op, model::call_purpose::begin_reboot)) {
    const auto method = parameter_of(op, "method").value_or(model::value_in(agent.parameters, "method"));
    // A plugin of cluster-glue has no metadata, and some of them can only reset a node.
    if (!agent.actions.contains("on") || agent.is_storage() || model::is_glue_plugin(op.type) ||
        equals_ignoring_case(method, "cycle"))
      return fail(msg::fencing::action_unsupported(op.type, "on"));
  }
  // The `on` half of a reboot would give a hung node its storage back.
  // A storage device is therefore never rebooted. The refusal makes the fencer fall back to `off`.
  const bool completes_reboot = has_purpose(op, model::call_purpose::complete_reboot);
  if ((completes_reboot || action == "reboot") && agent.is_storage())
    return fail(msg::fencing::no_power_control(op.type));
  // On another node, fence_scsi would replace that node's key with the target's.
  const bool on_target = agent.on_target || model::unfences_on_target(op.type);
  if (op.task == "on" && on_target && !equals_ignoring_case(value_in(op.meta, "target"), local_node))
    return fail(msg::fencing::unfence_only_on_target(op.type));
  return {};
}

Status prepare_call(const Operation& op, const FenceAgent& agent, Spawn& spawn) {
  if (model::is_glue_plugin(op.type)) {
    prepare_glue_call(op, spawn);
    return {};
  }
  auto input = input_of(op, agent);
  if (!input) return pass(input.error());
  spawn.input = std::move(*input);
  return {};
}

Result<std::string> input_of(const Operation& op, const FenceAgent& agent) {
  auto parameters = op.parameters;
  const auto argument = port_argument_of(op, agent);
  const auto is_plug = [](const std::string& name) { return name == "port" || name == "plug"; };
  // The value `dynamic` is a placeholder for the target, not the name of a plug.
  std::erase_if(parameters, [&](const auto& p) {
    return is_cluster_parameter(p.first) || ((is_plug(p.first) || p.first == argument) && p.second == "dynamic");
  });
  if (is_fence_call(op)) {
    parameters["nodename"] = value_in(op.meta, "target");
    if (const auto port = value_in(op.meta, "port"); !argument.empty() && !port.empty()) {
      // `port` and `plug` are two names of one option, and the agent would use whichever comes last.
      if (is_plug(argument)) std::erase_if(parameters, [&](const auto& p) { return is_plug(p.first); });
      parameters[argument] = port;
    }
  }
  // The agent's own timeouts of 3 to 20 s would end a slow fence long before pcmk_ACTION_timeout.
  if (agent.parameters.contains("disable_timeout") && !parameter_of(op, "disable_timeout"))
    parameters["disable_timeout"] = "true";
  parameters["action"] = action_of(op);
  std::string lines;
  for (const auto& [name, value] : parameters) {
    // A line break would let a value set another parameter, such as `action`.
    if ((name + value).find_first_of(std::string_view("\n\0", 2)) != std::string::npos)
      return fail(ErrorKind::invalid, msg::fencing::multiline_parameter(fit_for_document(name)));
    lines += fmt::format("{}={}\n", name, value);
  }
  return lines;
}

milliseconds timeout_of(const Operation& op) {
  if (is_fence_call(op)) return op.timeout;
  return parse_duration(value_in(op.parameters, "pcmk_monitor_timeout")).value_or(op.timeout);
}

int attempts_of(const Operation& op) {
  if (is_fence_call(op)) return 1;  // the fencer retries the call, possibly from another node
  const auto given = value_in(op.parameters, "pcmk_monitor_retries");
  const auto* option = model::find_option(model::fence_device_options(), "pcmk_monitor_retries");
  return static_cast<int>(parse_int(given.empty() ? option->default_value : given).value_or(1));
}

ChildDone fence_to_ocf_result(ChildDone done, const Operation& op) {
  if (!done.found || !done.started || done.timed_out || done.signal != 0) return done;
  if (done.exit_code == 0) {
    if (op.task != "list" || lists_target(done.out, op)) return done;
    done.exit_code = model::ocf_not_running;
    // Truncated output does not show that the target is absent.
    if (done.out.size() >= fence_output_limit) {
      done.exit_code = model::ocf_error;
      done.exit_reason = msg::fencing::list_too_long(fence_output_limit >> 20);
    }
    return done;
  }
  done.exit_code =
      op.task == "status" && done.exit_code == fence_status_off ? model::ocf_not_running : model::ocf_error;
  done.err = fmt::format("{}{}", exit_reason_prefix, reason_in(done.err));
  return done;
}

}  // namespace relevo::executor
