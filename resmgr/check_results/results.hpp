// Reads the results of all health checks from the CIB, and finds the checks that fail on every node.
// Such a check cannot select a better node. The log, the status, `relevo doctor` and the metrics report it.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/message/message.hpp"

namespace relevo::scheduler {
struct ClusterState;
}

namespace relevo::check_results {

/// The failure of a service's check expires, and the cluster then tries the check again. Once it has failed on every
/// node, each node keeps its answer in this attribute until the check passes. The value is a model::CheckAnswers.
inline constexpr const char* kept_answers_attribute = "#failing-service-checks";

/// The results of one health check of one virtual IP or service. No member contains a secret.
struct CheckResult {
  std::string resource;        ///< the address or its group, or the resource that runs the check of a service
  std::string subject;         ///< the IP addresses, or the name of the service
  std::string check;           ///< the text of the check, or its name in keepalived.conf
  bool is_operation = false;   ///< the monitor of `resource` runs the check, so a failure is also a failed action
  std::size_t node_count = 0;  ///< the nodes that could run the subject now
  std::map<std::string, std::string> failures{};  ///< the last answer, for each such node on which the check fails
  std::set<std::string> passes{};                 ///< the nodes on which it passes; other nodes have no result

  /// Returns whether the check fails on each node that could run the subject now.
  [[nodiscard]] bool fails_everywhere() const { return node_count != 0 && failures.size() == node_count; }
  /// Returns the answer of the failing nodes. If their answers differ, it names the nodes.
  [[nodiscard]] std::string last_answer() const;
  /// Returns the key in `kept_answers_attribute`. It changes when the administrator replaces the check.
  [[nodiscard]] std::string kept_answer_key() const;
};
using CheckResults = std::vector<CheckResult>;

/// Returns the checks of `relevo vip`, `relevo run`, the keepalived import and `relevo service`, including gateways.
[[nodiscard]] CheckResults read_results(const scheduler::ClusterState& cluster);

/// The results that have the same check and the same answer.
struct ResultGroup {
  const CheckResult* first = nullptr;
  std::string subjects;  ///< the first few subjects, and the number of the others

  /// Returns the warning that the check fails on every node.
  [[nodiscard]] UserMessage warning() const;
};
/// Merges the results, because hundreds of addresses can share one check. The groups point into `results`.
[[nodiscard]] std::vector<ResultGroup> group_results(const std::vector<const CheckResult*>& results);
/// Returns the groups of the checks that fail on every node. They point into `results`.
[[nodiscard]] std::vector<ResultGroup> failing_everywhere(const CheckResults& results);

}  // namespace relevo::check_results
