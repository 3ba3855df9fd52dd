// The rules of `relevo migrate check`: what behaves differently after a migration, and what must be fixed before it.
// These functions perform no I/O. preflight.hpp collects their input.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::migrate {

/// The severity of a finding. `fail` blocks the migration.
enum class Severity { pass, warn, fail };

/// The result of one check.
struct Finding {
  Severity severity = Severity::pass;
  UserMessage message;
  UserMessage remedy{};  ///< what to do, usually a command; can be empty
};
using Findings = std::vector<Finding>;

/// Returns `PASS`, `WARN` or `FAIL`.
[[nodiscard]] std::string_view severity_name(Severity severity);
/// Returns the exit code for the most severe finding: 0 for pass, 1 for warn, 2 for fail.
[[nodiscard]] int exit_code(const Findings& findings);

/// Checks the cluster properties, resources and constraints for features that Relevo does not support.
[[nodiscard]] Findings check_cib(const cib::Document& cib);
/// Reports the nodes of `config` that are not online. `online` has the names that the CIB uses.
[[nodiscard]] Findings check_members(const std::set<std::string>& online, const config::ClusterConfig& config,
                                     const cib::Document& cib);
/// Checks corosync.conf, and compares its node names with those in the CIB.
[[nodiscard]] Findings check_corosync_conf(const config::ClusterConfig& config, const std::string& path,
                                           const cib::Document& cib);
/// Returns whether an agent is installed. The arguments are its standard, provider and type.
using HasAgent = std::function<bool(const std::string&, const std::string&, const std::string&)>;
/// Reports the agents that the resources need and that are not installed on this host.
[[nodiscard]] Findings check_agents(const cib::Document& cib, const HasAgent& has_agent);
/// Finds what needs Corosync outside the CIB. `processes`: the names of those that run.
[[nodiscard]] Findings check_host(const std::set<std::string>& processes);
/// Reports the DLM resources that are active or could start on any node. Corosync and Relevo cannot share a DLM.
/// `program` is the command that manages the running stack.
[[nodiscard]] Findings check_dlm_resources(const cib::Document& cib, LocalTime now, std::string_view program);
/// Reports DLM on this host, whether or not the cluster has started it.
[[nodiscard]] Findings check_dlm_host(const std::set<std::string>& processes,
                                      const std::vector<std::string>& lockspaces);
/// Reports the variables in a file under /etc/default that have no effect on Relevo.
[[nodiscard]] Findings check_defaults_file(const std::string& path, std::string_view text);
/// Checks for features that prevent a rollback to Corosync and Pacemaker. `key` is the content of Corosync's authkey.
[[nodiscard]] Findings check_rollback(const cib::Document& cib, const config::ClusterConfig& config,
                                      std::string_view key);
/// Reports the resources that Relevo would stop, move or restart after the migration.
[[nodiscard]] Findings check_placement(const cib::Document& cib, LocalTime now);

}  // namespace relevo::cli::migrate
