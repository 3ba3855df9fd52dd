// Runs trial starts, and records their results as evidence. These functions need root.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::trial {

/// The longest time that a request may allow.
inline constexpr Duration max_time_limit = 25min;

/// Why a trial runs.
enum class Purpose : std::uint8_t {
  request,         ///< an administrator or `relevo cluster update` has asked for it
  service_change,  ///< it ends `relevo service add` or `update`, which must not wait for a trial that cannot pass
  schedule,
};

/// A request to one node. The node takes the units and the checks from its own configuration.
struct Request {
  std::string resource{};
  std::int64_t time_limit_ms = 120'000;  ///< of each trial
  Strings others{};                      ///< further resources, whose trials overlap; release 0.4.0 ignores them
  Purpose purpose = Purpose::request;
  RELEVO_WIRE(resource, time_limit_ms, others)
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
  std::string failed_resource{};     ///< also set if the failure is not known to be a defect
  std::vector<NodeReport> others{};  ///< for Request::others
  RELEVO_WIRE(result, reason, journal, failed_resource, others)
};

/// Runs the trials and the static checks on this node, and publishes their results.
[[nodiscard]] NodeReport run_here(const io::Root& root, const Request& request);
/// Runs the trial of a service on this node with other files, and records nothing. The result is `failed` only if the
/// trial has needed no other host, and passes with the node's own files.
[[nodiscard]] NodeReport try_files(const io::Root& root, const std::string& service, files::Snapshot files);
/// Runs the trials of the resources on the nodes in parallel. Returns the reports of each node, one for each resource.
[[nodiscard]] std::map<std::string, std::vector<NodeReport>> run_on_nodes(const io::Root& root,
                                                                          const Strings& resources, Duration time_limit,
                                                                          const Strings& nodes);

/// Returns one sentence about a report, with the next step.
[[nodiscard]] UserMessage describe(const std::string& resource, const NodeReport& report);

}  // namespace relevo::cli::trial
