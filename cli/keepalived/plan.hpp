// The import plan, which combines the files of all nodes, and its output as text and JSON.
// It is unrelated to the scheduler's plan.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "cli/keepalived/finding.hpp"
#include "cli/keepalived/services.hpp"

namespace relevo::cli::keepalived {

/// The result of analyzing the files. `services` points into `servers`, so a Plan may be moved but not copied.
struct Plan {
  std::vector<Server> servers;
  std::vector<Service> services;  ///< empty if the files have errors
  Findings findings;
  bool checks_decide = false;  ///< --checks-decide: a failed check outweighs all priorities
  bool was_quick = false;      ///< an earlier import has set `profile: fast` in cluster.conf
  /// The join command for each node that is not in the cluster yet. It is set only for JSON output.
  std::map<std::string, std::string> joins;
};
/// Groups the instances of all nodes into services, and collects the findings about them.
/// `was_quick` states that an earlier import has set `profile: fast` in cluster.conf.
[[nodiscard]] Plan make_plan(std::vector<Server> servers, bool checks_decide, bool was_quick = false);

/// Returns the plan as lines of text, without line terminators.
[[nodiscard]] std::vector<std::string> plan_lines(const Plan& plan);
/// Returns the output for --json. `changed` states whether the command has changed anything.
[[nodiscard]] nlohmann::json plan_json(const Plan& plan, bool changed);

}  // namespace relevo::cli::keepalived
