// Finds the installed OCF agents and fence agents, and runs them. services.cpp handles systemd units and init scripts.
#include "resmgr/metadata/catalogue.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/metadata.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/executor/environment.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/metadata/agent_files.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/metadata/watchdog_agents.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/agent_variables.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_agents.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/model/watchdog_agents.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::metadata {
namespace {

namespace fs = std::filesystem;
using Names = std::set<std::string>;

constexpr const char* agent_search_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
constexpr std::chrono::seconds query_timeout(20);

/// Returns the executable files in a directory, or its accessible subdirectories if `directories` is set. Names that
/// begin with a dot are skipped, because they are helper files of the agents.
Names names_in(const std::string& dir, bool directories) {
  Names names;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(dir, error)) {
    const auto name = entry.path().filename().string();
    if (name.starts_with('.') || entry.is_directory(error) != directories) continue;
    if (::access(entry.path().c_str(), X_OK) == 0) names.insert(name);
  }
  return names;
}

std::vector<std::string> to_vector(const Names& names) { return {names.begin(), names.end()}; }

Names ocf_types(const std::string& provider) {
  Names types;
  for (const auto& dir : ocf_directories())
    types.merge(names_in(fmt::format("{}/resource.d/{}", dir, provider), false));
  return types;
}

Names fence_agents() {
  Names agents;
  for (const auto* dir : model::fence_agent_dirs) agents.merge(names_in(dir, false));
  std::erase_if(agents, [](const std::string& name) { return !name.starts_with("fence_"); });
  return agents;
}

/// Runs a program and returns its standard output. Fails with not_found unless it succeeds and prints something.
Result<std::string> run_for_output(io::ChildSpec spec, const std::string& name) {
  spec.timeout = query_timeout;
  spec.output_limit = 1U << 20;
  spec.environment.insert({{"LC_ALL", "C"}, {"PATH", agent_search_path}});
  auto result = io::run_and_wait(spec);
  if (result.started && result.exit_code == 0 && !result.out.empty()) return std::move(result.out);
  return fail(ErrorKind::not_found, msg::metadata::query_failed(
                                        name, !result.started    ? message_argument(result.error)
                                              : result.timed_out ? msg::metadata::query_timed_out(query_timeout.count())
                                                                 : msg::metadata::exit_code(result.exit_code)));
}

/// Returns the path of an OCF agent.
Result<std::string> ocf_program(const Agent& agent) {
  // A name from the CIB has not been parsed yet. It must not select a program outside the agent directories.
  if (const auto valid = parse_agent(to_string(agent)); !valid) return pass(valid.error());
  if (auto program = find_ocf_agent(agent.provider, agent.type)) return std::move(*program);
  return fail(ErrorKind::not_found, msg::metadata::agent_missing(to_string(agent)));
}

/// Returns the call of an OCF agent, with the environment that the resource manager would give to it. The exception is
/// the lease of a virtual IP, which nothing would renew.
Result<io::ChildSpec> ocf_call(const Run& run, std::map<std::string, std::string> parameters) {
  const auto program = ocf_program(run.agent);
  if (!program) return pass(program.error());
  // A user can override these two, which the executor takes from the operation.
  const auto milliseconds = [&](const char* name, std::int64_t fallback) {
    const auto given = parameters.find(name);
    return std::chrono::milliseconds(given == parameters.end() ? fallback
                                                               : parse_int(given->second).value_or(fallback));
  };
  executor::Operation operation;
  operation.resource = run.resource;
  operation.provider = run.agent.provider;
  operation.type = run.agent.type;
  operation.task = run.action;
  operation.interval = milliseconds("CRM_meta_interval", 0);
  operation.timeout = milliseconds("CRM_meta_timeout", to_ms(run.timeout));
  operation.parameters = std::move(parameters);
  const auto root = io::find_root(run.root).prefix;
  io::ChildSpec spec{*program, {run.action}, {}};
  const executor::CoreOptions options{.node_name = "",
                                      .node_id = "",
                                      .environment = executor::host_variables(root, io::installation().links),
                                      .agent_root = io::installation().agents};
  spec.environment = executor::agent_environment(operation, options);
  if (run.trace) spec.environment.insert({{"OCF_TRACE_RA", "1"}, {"OCF_TRACE_FILE", "/dev/stderr"}});
  add_agent_variables(spec.environment, root);
  spec.timeout = run.timeout;
  return spec;
}

/// Removes the second copy of an exit reason, which a built-in agent prints for the executor.
std::string without_encoded_reasons(const std::string& output) {
  auto lines = split(output, '\n');
  std::erase_if(lines, [](const std::string& line) { return line.starts_with(executor::encoded_reason_prefix); });
  return join(lines, "\n");
}

Result<std::string> ocf_metadata(const Agent& agent) {
  auto spec = ocf_call({agent, agent.type, "meta-data", {}, query_timeout}, {});
  return spec ? run_for_output(std::move(*spec), agent.type) : Result<std::string>(pass(spec.error()));
}

/// Extracts the agent's `shortdesc` from the source of a script. Returns nothing if the text is missing, or if it may
/// contain substitutions or escapes.
std::optional<std::string> shortdesc_from_source(const std::string& script) {
  const auto begin = script.find("<resource-agent");
  const auto end = script.find("<parameters", begin);
  if (end == std::string::npos) return std::nullopt;
  const auto head = std::string_view(script).substr(begin, end - begin);
  const auto tag = head.find("<shortdesc");
  const auto text = head.find('>', tag), close = head.find("</shortdesc>", text);
  if (close == std::string_view::npos) return std::nullopt;
  const auto title = head.substr(text + 1, close - text - 1);
  if (title.find_first_of("$`\\&<%{\"'") != std::string_view::npos) return std::nullopt;
  return std::string(title);
}

Result<std::string> glue_metadata(const std::string& plugin) {
  if (::access(model::glue_program, X_OK) != 0) return fail(ErrorKind::not_found, msg::metadata::glue_missing(plugin));
  // The program prints metadata even for a plugin that does not exist.
  const auto installed = words(run_for_output({model::glue_program, {"-L"}, {}}, plugin).value_or(""));
  if (std::find(installed.begin(), installed.end(), plugin) == installed.end())
    return fail(ErrorKind::not_found, msg::metadata::glue_plugin_missing(plugin));
  return run_for_output({model::glue_program, {"-t", plugin, "-m"}, {}}, plugin);
}

/// Returns the metadata of a fence agent. `action`, `plug` and `port` are marked as optional, because the cluster
/// supplies them.
Result<std::string> fence_metadata(const Agent& agent) {
  if (const auto valid = parse_agent("stonith:" + agent.type); !valid) return pass(valid.error());
  if (agent.type == model::sbd_plugin) return glue_metadata(agent.type).value_or(built_in_fence_metadata(agent.type));
  if (model::is_glue_plugin(agent.type)) return glue_metadata(agent.type);
  std::string program;
  for (const std::string dir : model::fence_agent_dirs)
    if (program.empty() && ::access((dir + "/" + agent.type).c_str(), X_OK) == 0) program = dir + "/" + agent.type;
  if (program.empty() && agent.type == model::watchdog_agent) return built_in_fence_metadata(agent.type);
  if (!agent.type.starts_with("fence_") || program.empty())
    return fail(ErrorKind::not_found, msg::metadata::program_missing(model::fence_agent_dirs[0], agent.type));
  auto text = run_for_output({program, {"-o", "metadata"}, {}}, agent.type);
  if (!text) return text;
  xml::Limits limits;
  limits.doctype = true;
  const auto tree = xml::parse(*text, limits);
  if (!tree) return in_context(tree.error(), agent.type);
  const auto top = (*tree)->document_element();
  for (const auto& parameter : top.child("parameters").children("parameter"))
    for (const auto* given : {"action", "plug", "port"})
      if (xml::attribute(parameter, "name") == given) xml::set_attribute(parameter, "required", "0");
  return xml::print(top);
}

}  // namespace

Result<Agent> parse_agent(std::string_view name) {
  auto parts = split(name, ':');
  const auto& agents = model::agent_class(parts[0]);
  if (parts.size() == 2 && agents.is_fence_agent && model::is_glue_plugin(parts[1]))
    return Agent{parts[0], "", parts[1]};
  // A unit name may contain colons: systemd:worker@a:b.service. Without a suffix or an instance, the middle part is
  // more likely a provider, which services do not have.
  if (parts.size() > 2 && agents.uses_systemd &&
      (name.find('@') != std::string_view::npos || model::full_unit_name(name) == name))
    parts = {parts[0], std::string(name.substr(parts[0].size() + 1))};
  bool is_valid = parts.size() == (agents.has_provider ? 3U : 2U);
  for (const auto& part : parts)
    is_valid = is_valid && !part.empty() && part[0] != '.' && part.find('/') == std::string::npos;
  if (!is_valid) return fail(ErrorKind::invalid, msg::metadata::invalid_agent_specification(name));
  return agents.has_provider ? Agent{parts[0], parts[1], parts[2]} : Agent{parts[0], "", parts[1]};
}

std::string to_string(const Agent& agent) {
  return agent.standard + ":" + (agent.provider.empty() ? "" : agent.provider + ":") + agent.type;
}

std::vector<std::string> standards() {
  std::vector<std::string> found;
  for (const auto& agents : model::agent_classes)
    if (agents.is_supported && !types(std::string(agents.name)).empty()) found.emplace_back(agents.name);
  return found;
}

std::vector<std::string> providers(const std::string& type) {
  Names found;
  for (const auto& dir : ocf_directories())
    for (const auto& provider : names_in(dir + "/resource.d", true))
      if (type.empty() || ocf_types(provider).contains(type)) found.insert(provider);
  return to_vector(found);
}

std::vector<std::string> types(const std::string& standard, const std::string& provider) {
  Names found;
  if (provider.starts_with('.') || provider.find('/') != std::string::npos) return {};  // stay inside resource.d
  const auto& agents = model::agent_class(standard);
  if (agents.follows_ocf_api)
    for (const auto& one : provider.empty() ? providers() : std::vector{provider}) found.merge(ocf_types(one));
  if (agents.uses_init_script) found.merge(names_in("/etc/init.d", false));
  if (agents.uses_systemd) found.merge(systemd_units());
  if (agents.is_fence_agent) found.merge(fence_agents());
  return to_vector(found);
}

Result<std::string> metadata(const Agent& agent) {
  const auto& agents = model::agent_class(agent.standard);
  if (agents.follows_ocf_api) return ocf_metadata(agent);
  if (agents.is_fence_agent) return fence_metadata(agent);
  if (agents.uses_systemd)
    if (auto text = unit_metadata(agent.type); text || !agents.uses_init_script) return text;
  if (agents.uses_init_script) return script_metadata(agent.type);
  return fail(ErrorKind::not_found, msg::metadata::unknown_standard(agent.standard));
}

std::string title(const Agent& agent) {
  constexpr std::size_t max_script_size = 1U << 20;
  if (model::agent_class(agent.standard).follows_ocf_api)
    if (const auto program = ocf_program(agent))
      if (const auto script = io::read_file(*program, max_script_size); script && script->starts_with("#!"))
        if (auto shortdesc = shortdesc_from_source(*script)) return *shortdesc;
  const auto text = metadata(agent);
  if (!text) return {};
  xml::Limits limits;
  limits.doctype = true;
  const auto tree = xml::parse(*text, limits);
  if (!tree) return {};
  const auto top = (*tree)->document_element();
  return std::string(xml::attribute_or(top, "shortdesc", top.child_value("shortdesc")));  // fence agents: an attribute
}

void add_agent_variables(std::map<std::string, std::string>& environment, const std::string& root) {
  const auto variables = model::read_agent_variables(root, [](const std::string& path) { return io::read_file(path); });
  model::add_agent_variables(environment, variables.values, io::installation().links);
}

std::map<std::string, std::string> parameters_from_environment() {
  constexpr std::string_view prefix = "OCF_RESKEY_";
  std::map<std::string, std::string> parameters;
  for (char** entry = ::environ; *entry != nullptr; ++entry) {
    std::string_view variable = *entry;
    if (variable.starts_with(prefix))
      variable.remove_prefix(prefix.size());
    else if (!variable.starts_with("OCF_CHECK_LEVEL="))
      continue;
    if (const auto equals = variable.find('='); equals != std::string_view::npos)
      parameters.emplace(variable.substr(0, equals), variable.substr(equals + 1));
  }
  // The agent must see the timeout of this call, and not that of an agent which has run the command.
  parameters.erase("CRM_meta_timeout");
  return parameters;
}

Result<RunResult> run(const Run& run) {
  if (!model::agent_class(run.agent.standard).follows_ocf_api)
    return fail(ErrorKind::unsupported, msg::metadata::manual_run_needs_ocf(to_string(run.agent)));
  if (const auto program = ocf_program(run.agent); !program) return pass(program.error());
  auto parameters = run.parameters;
  // Unless nginx has a status page, its agent derives a URL without a path. It rejects that URL before it tests the
  // configuration. Only a monitor of depth 10 uses the URL.
  if (run.action == "validate-all" && run.agent.provider == "heartbeat" && run.agent.type == "nginx" &&
      parameters["status10url"].empty())
    parameters["status10url"] = "http://localhost/";
  const auto decrypted = secrets::substitute_from_files(io::find_root(run.root), run.resource, parameters);
  if (!decrypted.status && run.action != "stop") return pass(decrypted.status.error());
  if (run.reads_environment) parameters.merge(parameters_from_environment());
  const auto spec = ocf_call(run, std::move(parameters));
  if (!spec) return pass(spec.error());
  // The directory does not exist until the cluster has started. If it cannot be created, the agent reports that.
  std::ignore = io::make_directories(spec->environment.at("HA_RSCTMP"));
  auto result = io::run_and_wait(*spec);
  if (!result.started) return fail(ErrorKind::not_found, msg::general::context(to_string(run.agent), result.error));
  if (result.timed_out) return fail(ErrorKind::timeout, msg::metadata::agent_timed_out(to_string(run.agent)));
  if (result.signal != 0) return fail(msg::metadata::agent_killed(to_string(run.agent), result.signal));
  return RunResult{result.exit_code, secrets::redact(std::move(result.out), decrypted.values),
                   secrets::redact(without_encoded_reasons(result.err), decrypted.values)};
}

}  // namespace relevo::metadata
