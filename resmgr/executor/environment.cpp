// See environment.hpp.
#include "resmgr/executor/environment.hpp"

#include <algorithm>

#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/feature_set.hpp"

namespace relevo::executor {
namespace {

constexpr const char* usual_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
constexpr const char* meta_prefix = "OCF_RESKEY_CRM_meta_";

bool can_be_variable(const std::string& name) {
  return !name.empty() && name.find('=') == std::string::npos && name.find('\0') == std::string::npos;
}

std::string meta_name(std::string name) {
  std::replace(name.begin(), name.end(), '-', '_');
  return meta_prefix + name;
}

}  // namespace

std::map<std::string, std::string> host_variables(const std::string& root, const std::string& tools) {
  // The cluster's own tools come first. Agents call them by name or in HA_SBIN_DIR, and those of another stack would
  // find no cluster.
  std::map<std::string, std::string> variables{
      {"HA_RSCTMP", root + "/run/resource-agents"}, {"HA_SBIN_DIR", tools}, {"PATH", tools + ":" + usual_path}};
  if (!root.empty()) variables["RELEVO_ROOT"] = root;
  return variables;
}

std::map<std::string, std::string> agent_environment(const Operation& op, const CoreOptions& options) {
  std::map<std::string, std::string> env{{"PATH", usual_path},
                                         {"LC_ALL", "C"},
                                         {"OCF_ROOT", "/usr/lib/ocf"},
                                         {"OCF_OUTPUT_FORMAT", "text"},
                                         // No syslog and no file of theirs: what they say goes to standard error, and
                                         // from there into the log under the resource's name.
                                         {"HA_LOGFACILITY", "none"},
                                         {"HA_debug", "0"},
                                         {"HA_cluster_type", "corosync"},
                                         {"HA_quorum_type", "corosync"},
                                         {"PCMK_cluster_type", "corosync"},
                                         {"PCMK_logfacility", "none"},
                                         {"PCMK_debug", "0"},
                                         {"PCMK_quorum_type", "corosync"}};
  for (const auto& [name, value] : options.environment) env[name] = value;
  // DRBD's agent needs a few shell functions of the package resource-agents, on which its own package does not depend.
  if (op.provider == "linbit" && !options.agent_root.empty())
    env.try_emplace("OCF_FUNCTIONS_DIR", options.agent_root + "/fallback/lib/linbit");
  env["OCF_RA_VERSION_MAJOR"] = "1";
  env["OCF_RA_VERSION_MINOR"] = "1";
  env["OCF_EXIT_REASON_PREFIX"] = exit_reason_prefix;
  env["RELEVO_ENCODED_REASON_PREFIX"] = encoded_reason_prefix;
  env["OCF_RESOURCE_INSTANCE"] = op.resource;
  env["OCF_RESOURCE_TYPE"] = op.type;
  env["OCF_RESOURCE_PROVIDER"] = op.provider;
  env["OCF_RESKEY_crm_feature_set"] = model::feature_set;
  for (const auto& [name, value] : op.parameters) {
    if (name == "OCF_CHECK_LEVEL") env[name] = value;
    if (can_be_variable(name)) env["OCF_RESKEY_" + name] = value;
  }
  for (const auto& [name, value] : op.meta) {
    if (can_be_variable(name) && !name.starts_with('#')) env[meta_name(name)] = value;
  }
  env[meta_name("name")] = op.task;
  env[meta_name("timeout")] = std::to_string(op.timeout.count());
  if (op.interval.count() > 0) {
    env[meta_name("interval")] = std::to_string(op.interval.count());
  } else {
    env.erase(meta_name("interval"));
  }
  // A command can call an agent on a host that is not a node.
  if (options.node_name.empty()) return env;
  env.try_emplace(meta_name("on_node"), options.node_name);
  env.try_emplace(meta_name("on_node_uuid"), options.node_id);
  return env;
}

std::map<std::string, std::string> fence_environment(const CoreOptions& options) {
  const auto path = options.environment.find("PATH");
  // With PCMK_service, the library of fence-agents turns its own timeouts off and leaves the limit to the cluster. The
  // variable also reaches an agent that is called through a wrapper with other metadata.
  return {{"PATH", path == options.environment.end() ? usual_path : path->second},
          {"LC_ALL", "C"},
          {"PCMK_service", "pacemaker-fenced"}};
}

}  // namespace relevo::executor
