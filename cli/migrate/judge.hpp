// The rules of `relevo migrate check`: what behaves differently after a migration, and what must be fixed before it.
// These functions perform no I/O. look.hpp collects their input.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/config/cluster_config.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::migrate {

/// The severity of a finding. `fail` blocks the migration.
enum class Grade { pass, warn, fail };

/// The result of one check.
struct Finding {
  Grade grade = Grade::pass;
  std::string text;
  std::string remedy{};  ///< what to do, usually a command; can be empty
};
using Findings = std::vector<Finding>;

/// Returns `PASS`, `WARN` or `FAIL`.
[[nodiscard]] std::string_view word(Grade grade);
/// Returns the exit code for the most severe finding: 0 for pass, 1 for warn, 2 for fail.
[[nodiscard]] int exit_code(const Findings& findings);

/// Checks the cluster properties, resources and constraints for features that Relevo does not support.
[[nodiscard]] Findings judge_cib(const cib::Document& cib);
/// Checks corosync.conf, and compares its node names with those in the CIB.
[[nodiscard]] Findings judge_ring(const config::ClusterConfig& config, const std::string& path,
                                  const cib::Document& cib);
/// Returns whether an agent is installed. The arguments are its standard, provider and type.
using HasAgent = std::function<bool(const std::string&, const std::string&, const std::string&)>;
/// Reports the agents that the resources need and that are not installed on this host.
[[nodiscard]] Findings judge_agents(const cib::Document& cib, const HasAgent& has_agent);
/// Finds what needs Corosync outside the CIB. `processes`: the names of those that run. `mounts`: /proc/mounts.
[[nodiscard]] Findings judge_host(const std::set<std::string>& processes, std::string_view mounts);
/// Reports the variables in a file under /etc/default that have no effect on Relevo.
[[nodiscard]] Findings judge_settings(const std::string& path, std::string_view text);
/// Checks for features that prevent a rollback to Corosync and Pacemaker. `key` is the content of Corosync's authkey.
[[nodiscard]] Findings judge_return(const cib::Document& cib, const config::ClusterConfig& config,
                                    std::string_view key);
/// Reports the resources that Relevo would stop, move or restart after the migration.
[[nodiscard]] Findings judge_places(const cib::Document& cib, LocalTime now);

}  // namespace relevo::cli::migrate
