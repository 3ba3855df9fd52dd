// What of a Pacemaker cluster will be different with Relevo, and what has to be mended before. Decides; nothing is read
// or asked here.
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

enum class Grade { pass, warn, fail };

struct Finding {
  Grade grade = Grade::pass;
  std::string text;
  std::string remedy{};  ///< what to do, mostly a command; empty: nothing has to be done
};
using Findings = std::vector<Finding>;

/// `PASS`, `WARN`, `FAIL`.
[[nodiscard]] std::string_view word(Grade grade);
/// Of the worst one: 0, 1 or 2.
[[nodiscard]] int exit_code(const Findings& findings);

/// Resources, options and constraints.
[[nodiscard]] Findings judge_cib(const cib::Document& cib);
/// corosync.conf, also against the names that the CIB has for its nodes.
[[nodiscard]] Findings judge_ring(const config::ClusterConfig& config, const std::string& path,
                                  const cib::Document& cib);
/// Agents that the resources need and this host does not have. `standard`, `provider`, `type`.
using HasAgent = std::function<bool(const std::string&, const std::string&, const std::string&)>;
[[nodiscard]] Findings judge_agents(const cib::Document& cib, const HasAgent& has_agent);
/// Finds what needs Corosync outside the CIB. `processes`: the names of those that run. `mounts`: /proc/mounts.
[[nodiscard]] Findings judge_host(const std::set<std::string>& processes, std::string_view mounts);
/// A file of /etc/default: each variable that is set there.
[[nodiscard]] Findings judge_settings(const std::string& path, std::string_view text);
/// What Relevo has and Corosync and Pacemaker do not know. `key`: the content of Corosync's authkey.
[[nodiscard]] Findings judge_return(const cib::Document& cib, const config::ClusterConfig& config,
                                    std::string_view key);
/// Where services are, and where Relevo would have them.
[[nodiscard]] Findings judge_places(const cib::Document& cib, LocalTime now);

}  // namespace relevo::cli::migrate
