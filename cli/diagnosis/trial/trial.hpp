// Runs trial starts, and records their results as evidence. These functions need root.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::trial {

/// The longest time that a request may allow.
inline constexpr Duration max_time_limit = 25min;

/// A request to one node. The node takes the units and the checks from its own configuration.
struct Request {
  std::string resource{};
  std::int64_t time_limit_ms = 120'000;
  bool is_scheduled = false;
  RELEVO_WIRE(resource, time_limit_ms)
};

/// The values of NodeReport::result. They appear in JSON output.
namespace result {
inline constexpr const char *passed = "passed", *failed = "failed", *unchecked = "unchecked", *skipped = "skipped";
}

/// The result on one node.
struct NodeReport {
  std::string result = result::unchecked;
  UserMessage reason{};
  Strings journal{};
  std::string failed_resource{};  ///< also set if the failure is not known to be a defect
  RELEVO_WIRE(result, reason, journal, failed_resource)
};

/// Runs the trial and the static checks on this node, and publishes their results.
[[nodiscard]] NodeReport run_here(const io::Root& root, const Request& request);
/// Runs the trial on the nodes in parallel. Returns the reports by node.
[[nodiscard]] std::map<std::string, NodeReport> run_on_nodes(const io::Root& root, const Request& request,
                                                             const Strings& nodes);
/// Runs the trials that relevo-trial-interval makes due on this node, for a few minutes at most.
void run_scheduled(const io::Root& root);

/// Returns one sentence about a report, with the next step.
[[nodiscard]] UserMessage describe(const std::string& resource, const NodeReport& report);

}  // namespace relevo::cli::trial
