// Calls agents outside the cluster's control, and reduces their output to an exit reason without secrets.
#include "cli/diagnosis/doctor/agents.hpp"

#include <sys/stat.h>

#include <filesystem>

#include "cli/diagnosis/doctor/redfish.hpp"
#include "cli/diagnosis/doctor/service_files.hpp"
#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/diagnosis/doctor/via_check.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/via.hpp"
#include "common/net/host.hpp"
#include "common/net/host_interface.hpp"
#include "common/systemd/client.hpp"
#include "resmgr/doctor/configuration_test.hpp"
#include "resmgr/doctor/containers.hpp"
#include "resmgr/doctor/unit_checks.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_agents.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/redfish.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/model/via.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;
using Parameters = std::map<std::string, std::string>;

/// Other output than the exit reason is dropped. It can quote files that the reader of the findings may not read.
UserMessage agent_failure(const std::string& action, int code, std::string err, const Parameters& parameters,
                          const Result<edit::AgentMetadata>& metadata) {
  constexpr std::size_t max_reason = 300;
  std::vector<std::string> hidden;
  for (const auto& [name, value] : parameters) {
    const auto is_private = [&](const edit::AgentParameter& one) { return one.secret && one.name == name; };
    if (!value.empty() &&
        (model::is_secret(name) || !metadata || std::ranges::any_of(metadata->parameters, is_private)))
      hidden.push_back(value);
  }
  err = secrets::redact(std::move(err), std::move(hidden));
  auto failure = msg::doctor::action_failed(action, code);
  const auto mark = err.rfind(executor::exit_reason_prefix);
  if (mark == std::string::npos) return failure;
  err.erase(0, mark + executor::exit_reason_prefix.size());
  auto reason = model::without_embedded_secrets(err.substr(0, err.find('\n'))).substr(0, max_reason);
  std::ranges::replace_if(reason, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
  return reason.empty() ? failure : msg::general::context(failure, reason);
}

UserMessage interface_problem(const ResourceCheck& check, takeover::Coverage& coverage) {
  const auto value = [&](const std::string& name) { return check.parameter(name); };
  const auto ip = parse_ip(value(address_parameter(check.type)));
  if (!ip || !value("network_namespace").empty()) return {};
  const auto prefix = parse_uint(value("cidr_netmask"));
  // The agent's own validation handles the other forms of the netmask.
  if (!value("netmask").empty() || (!value("cidr_netmask").empty() && prefix.value_or(UINT64_MAX) > 128)) return {};
  coverage.add(takeover::check::interface);
  const auto nic = net::read_host_interface(io::find_root("").prefix + "/run/resource-agents", check.id)
                       .value_or(value("nic").substr(0, value("nic").find(':')));
  const auto length = prefix ? std::optional(static_cast<std::uint8_t>(*prefix)) : std::nullopt;
  const auto place = value(model::via_parameter).empty() ? net::find_interface(*ip, nic, length)
                                                         : net::Host().find_routed_interface(*ip, nic, length);
  if (!place) return place.error().reason;
  return place->link.up && !place->link.lower_up ? msg::doctor::interface_down(place->link.name) : UserMessage();
}

FileFacts examine_file(const std::string& path) {
  constexpr std::size_t max_compared_size = 1U << 20;
  struct stat file{};
  if (::stat(path.c_str(), &file) != 0) return {};
  // Opening a device can have an effect. A watchdog, for example, would be armed.
  if (!S_ISREG(file.st_mode) || file.st_size == 0 || static_cast<std::size_t>(file.st_size) > max_compared_size)
    return {true, ""};
  return {true, model::md5_hex(io::read_file(path, max_compared_size).value_or(""))};
}

bool is_masked(const std::string& unit) {
  std::error_code ignored;
  return std::filesystem::read_symlink("/etc/systemd/system/" + unit, ignored) == "/dev/null" ||
         std::filesystem::read_symlink("/run/systemd/system/" + unit, ignored) == "/dev/null";
}

/// Some OCF agents control a service that also has a unit of its own. That unit must not start at boot either.
UserMessage boot_warning(const ResourceCheck& check) {
  if (!model::agent_class(check.standard).follows_ocf_api)
    return metadata::enabled_service_warning(check.standard, check.type);
  std::vector<std::string> units;
  if (check.type == "drbd")
    units = {"drbd", fmt::format("drbd@{}.target", model::value_in(check.parameters, "drbd_resource"))};
  if (check.type == "nfsserver") units = {"nfs-server", "nfs-kernel-server"};
  if (check.type == "controld") units = {"dlm"};
  if (check.type == "lvmlockd") units = {"lvmlockd", "lvmlocks"};
  for (const auto& unit : units)
    if (auto warning = metadata::enabled_service_warning("systemd", unit); !warning.empty()) return warning;
  return {};
}

void validate(const io::Root& root, const ResourceCheck& check, const edit::AgentMetadata& agent,
              Clock::time_point deadline, ResourceFacts& facts) {
  const auto result = metadata::run({.agent = {check.standard, check.provider, check.type},
                                     .resource = check.instance,
                                     .action = "validate-all",
                                     .parameters = validation_parameters(check),
                                     .timeout = program_timeout(deadline),
                                     .root = root.prefix,
                                     .reads_environment = false});
  auto& coverage = facts.service.coverage;
  if (!result && result.error().kind == ErrorKind::timeout) {
    facts.is_complete = false;
  } else if (!result) {
    facts.validation_error = result.error().reason;
  } else if (result->exit_code == model::ocf_ok) {
    coverage.add(takeover::check::validation);
  } else if (mentions_any(result->err, check.later_addresses)) {
    // Agents such as IPsrcaddr need the virtual IP, which the host gets only during a failover.
    coverage.omit(takeover::check::validation);
  } else if (mentions_any(result->err, check.later_mount_points)) {
    // Agents such as exportfs need a directory on a file system that the host mounts only during a failover.
    coverage.defer(takeover::check::validation);
  } else if (result->exit_code != model::ocf_unimplemented) {
    facts.validation_error = agent_failure("validate-all", result->exit_code, result->err, check.parameters, agent);
  }
}

/// Tests whether the node could get the traffic of an address that does not move by ARP.
void check_traffic(const io::Root& root, const ResourceCheck& check, Clock::time_point deadline, ResourceFacts& facts) {
  const auto via = model::parse_via(check.parameter(model::via_parameter));
  if (check.type != "IPaddr2" || !via || (via->hook.empty() && check.is_active)) return;
  auto parameters = check.parameters;
  const auto node = check.parameter("CRM_meta_on_node");
  const auto checked = secrets::substitute_from_files(root, check.id, parameters).status.and_then([&] {
    return check_via(root, node, parameters, program_timeout(deadline));
  });
  if (checked) return;
  if (checked.error().kind == ErrorKind::try_again) {
    // This blocks the failover only if the active node does reach the provider.
    facts.validation_error = msg::via::check_failed(node, checked.error().reason);
    return;
  }
  facts.service.is_exact_test = true;
  facts.service.configuration_error = msg::via::check_failed(node, checked.error().reason);
}

/// Returns whether systemd would start the resource. The class `service` prefers a unit to an init script.
bool is_systemd_unit(const ResourceCheck& check) {
  const auto& agent_class = model::agent_class(check.standard);
  return systemd::is_running() && agent_class.uses_systemd &&
         (!agent_class.uses_init_script || metadata::unit_metadata(check.type));
}

ResourceFacts check_resource(const io::Root& root, const ResourceCheck& check, const Result<edit::AgentMetadata>& agent,
                             Clock::time_point deadline) {
  namespace part = takeover::check;
  ResourceFacts facts;
  facts.is_complete = true;
  facts.is_active = check.is_active;
  facts.lacks_storage = check.lacks_storage;
  auto& coverage = facts.service.coverage;
  coverage.add(part::installation);
  coverage.omit(address_parameter(check.type).empty()
                    ? part::programs | part::configuration | part::ports | part::trial_start
                    : part::interface);
  const auto& agent_class = model::agent_class(check.standard);
  if (agent_class.can_validate) coverage.omit(part::validation);
  if (!agent) (agent_class.follows_ocf_api ? facts.agent_error : facts.unit_error) = agent.error().reason;
  if (const auto unit = model::full_unit_name(check.type); agent_class.is_system_service && is_masked(unit))
    facts.unit_error = msg::doctor::unit_masked(unit);
  // Without systemd, the unit's file is of no use.
  if (agent_class.id == model::AgentClass::systemd && !systemd::is_running()) coverage.defer(part::unit_settings);
  facts.unit_warning = boot_warning(check);
  facts.interface_error = interface_problem(check, coverage);
  for (const auto& name : check.file_parameters) {
    facts.files[name] = examine_file(check.parameters.at(name));
    if (may_differ(check, check.parameters.at(name))) facts.files[name].digest.clear();
  }

  const auto can_continue = [&] { return agent && facts.unit_error.empty() && facts.interface_error.empty(); };
  const auto host = local_service_host(deadline, [&] { facts.is_complete = false; });
  const auto launch = can_continue() && is_systemd_unit(check) ? check_unit_start(host, check, facts) : std::nullopt;
  if (launch) facts.images = inspect_images(host, check, *launch);
  if ((!facts.files.empty() || !facts.images.empty()) && (coverage.omitted & part::files) == 0)
    coverage.add(part::files);
  if (can_continue() && check.may_test_configuration) test_configuration(host, check, launch, facts.service);
  if (can_continue()) check_traffic(root, check, deadline, facts);
  if (can_continue() && check.may_validate && agent->has_action("validate-all"))
    validate(root, check, *agent, deadline, facts);
  return facts;
}

/// Builds the call as the executor does, but never with an action that could change the state of the target.
Result<io::ChildSpec> fence_call(executor::Operation& op, const executor::FenceAgent& agent) {
  if (op.task == "status" && !agent.actions.contains("status")) op.task = "monitor";
  if (const auto action = executor::action_of(op); action != "status" && action != "monitor" && action != "list")
    return fail(msg::doctor::unsafe_action(action));
  // `option` is the former name of `action`.
  std::erase_if(op.parameters, [](const auto& parameter) {
    const auto name = to_lower(trim(parameter.first));
    return name == "action" || name == "option" || name.find('=') != std::string::npos;
  });
  executor::Spawn spawn{};
  if (auto ok = executor::prepare_call(op, agent, spawn); !ok) return pass(ok.error());
  for (const std::string directory : model::fence_agent_dirs)
    if (spawn.program.empty() && io::file_exists(directory + "/" + op.type)) spawn.program = directory + "/" + op.type;
  io::ChildSpec spec{spawn.program, spawn.arguments, spawn.environment};
  spec.environment["PATH"] = io::installation().links + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  spec.environment["LC_ALL"] = "C";
  spec.input = spawn.input;
  return spec;
}

/// A call of a fence agent, and what is needed to report its failure.
struct PreparedCall {
  io::ChildSpec spec;
  executor::Operation operation;
  std::string metadata;
  secrets::Substitution decrypted;
};

Result<PreparedCall> prepare_fence_call(const io::Root& root, const FenceQuery& query, const char* action,
                                        Clock::time_point deadline) {
  const auto text = metadata::parse_agent("stonith:" + query.type).and_then(metadata::metadata);
  if (!text) return pass(text.error());
  const auto agent =
      model::is_glue_plugin(query.type) ? executor::glue_plugin_agent() : executor::read_fence_agent(*text);
  if (!agent) return pass(agent.error());
  executor::Operation op;
  op.klass = "stonith";
  op.type = query.type;
  op.task = action;
  op.parameters = query.parameters;
  op.meta = {{"target", query.target}, {"port", query.port}};
  const auto decrypted = secrets::substitute_from_files(root, query.device, op.parameters);
  if (!decrypted.status) return pass(decrypted.status.error());
  auto spec = fence_call(op, *agent);
  if (!spec) return pass(spec.error());
  metadata::add_agent_variables(spec->environment, root.prefix);
  spec->output_limit = executor::fence_output_limit;
  spec->timeout = program_timeout(deadline);
  return PreparedCall{std::move(*spec), std::move(op), *text, decrypted};
}

/// Returns the output of the agent.
Result<std::string> call_fence_device(const io::Root& root, const FenceQuery& query, const char* action,
                                      Clock::time_point deadline) {
  const auto call = prepare_fence_call(root, query, action, deadline);
  if (!call) return pass(call.error());
  const auto& op = call->operation;
  const auto result = io::run_and_wait(call->spec, call->spec.input);
  if (!result.started) return fail(result.error);
  if (result.timed_out) return fail(msg::doctor::no_answer());
  if (result.exit_code == 0) return result.out;
  if (op.task == "status" && result.exit_code == executor::fence_status_off) {
    const bool is_wrong = query.must_report_on || (query.is_target_online && !model::has_unreliable_status(query.type));
    if (is_wrong) return fail(msg::doctor::device_reports_off());
    return result.out;
  }
  executor::ChildDone done{};
  done.exit_code = result.exit_code;
  done.err = secrets::redact(result.err, call->decrypted.values);
  return fail(agent_failure(op.task, result.exit_code, executor::fence_to_ocf_result(std::move(done), op).err,
                            op.parameters, edit::parse_metadata(call->metadata)));
}

}  // namespace

std::map<std::string, ResourceFacts> check_resources(const io::Root& root, const std::vector<ResourceCheck>& checks,
                                                     std::size_t threads, Clock::time_point deadline) {
  // The first job that needs the metadata of an agent loads it for all.
  std::map<std::string, std::shared_future<Result<edit::AgentMetadata>>> agents;
  Parallel<ResourceFacts>::Jobs jobs;
  for (const auto& check : checks) {
    const auto name = to_string(edit::Agent{check.standard, check.provider, check.type});
    auto& agent = agents[name];
    if (!agent.valid())
      agent = std::async(std::launch::deferred, [name] {
        // Parsing rejects a name that leads out of the agent directories.
        return metadata::parse_agent(name).and_then([](const metadata::Agent& parsed) {
          return metadata::ask_agent({parsed.standard, parsed.provider, parsed.type});
        });
      });
    jobs.emplace_back([=] { return check_resource(root, check, agent.get(), deadline); });
  }
  Parallel<ResourceFacts> running(std::move(jobs), threads, deadline);
  std::map<std::string, ResourceFacts> facts;
  for (std::size_t i = 0; i < checks.size(); ++i) facts[checks[i].id] = running.take(i).value_or(ResourceFacts{});
  return facts;
}

Status query_fence_device(const io::Root& root, const FenceQuery& query, Clock::time_point deadline) {
  const auto output = call_fence_device(root, query, "status", deadline);
  // With several systems, both "on" and "off" may be the state of another machine.
  if (output || output.error().reason.is(msg::doctor::device_reports_off))
    if (const auto systems = candidate_redfish_systems(root, query, deadline); systems.size() > 1)
      return fail(msg::fencing_setup::several_redfish_systems(join(systems, ", ")));
  return output ? Status() : pass(output.error());
}

std::vector<std::string> candidate_redfish_systems(const io::Root& root, const FenceQuery& query,
                                                   Clock::time_point deadline) {
  if (query.type != model::redfish_agent) return {};
  auto call = prepare_fence_call(root, query, "status", deadline);
  if (!call || executor::parameter_of(call->operation, model::redfish_system_parameter)) return {};
  return read_redfish_systems(std::move(call->spec));
}

Result<std::string> list_fence_targets(const io::Root& root, const FenceQuery& query, Clock::time_point deadline) {
  return call_fence_device(root, query, "list", deadline);
}

}  // namespace relevo::cli::doctor
