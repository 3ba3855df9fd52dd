// The import plan, which combines the files of all nodes, and its output as text and JSON.
// It is unrelated to the scheduler's plan.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "cli/import/keepalived/finding.hpp"
#include "cli/import/keepalived/services.hpp"
#include "resmgr/edit/vip/new_address.hpp"

namespace relevo::cli::keepalived {

/// The result of analyzing the files. `services` points into `node_files`, so the plan may be moved but not copied.
struct ImportPlan {
  std::vector<NodeFile> node_files;
  std::vector<Service> services;  ///< empty if the files have errors
  Findings findings;
  bool checks_decide = false;    ///< --checks-decide: a failed check outweighs all priorities
  bool had_fast_timers = false;  ///< an earlier import has set `profile: fast` in cluster.conf
  /// The join command for each node that is not in the cluster yet. It is set only for JSON output.
  std::map<std::string, std::string> join_commands;
  /// The facts of the host that applies the plan. The default is for a CIB file, to which no host applies.
  edit::vip::HostFactsReader read_host_facts = [](const Address&, const std::string&) {
    return edit::vip::HostFacts(nullptr, true);
  };
};
/// Groups the instances of all nodes into services, and collects the findings about them.
/// `had_fast_timers` states that an earlier import has set `profile: fast` in cluster.conf.
[[nodiscard]] ImportPlan make_plan(std::vector<NodeFile> servers, bool checks_decide, bool had_fast_timers = false);

/// Returns the plan as lines of text, without line terminators.
[[nodiscard]] std::vector<std::string> plan_lines(const ImportPlan& plan);
/// Returns the output for --json. `changed` states whether the command has changed anything.
[[nodiscard]] nlohmann::json plan_json(const ImportPlan& plan, bool changed);

}  // namespace relevo::cli::keepalived
