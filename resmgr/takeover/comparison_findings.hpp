// Turns the published comparisons into findings. The status, the readiness and `relevo doctor` share these rules.
//
// The reader judges the expiry of a certificate by its own clock, so a certificate needs no check to expire.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/takeover/comparison.hpp"

namespace relevo::takeover {

/// What a finding is about.
enum class ComparisonTopic : std::uint8_t { certificate, route, owner, port, files, no_answer };

/// One finding about a node.
struct ComparisonFinding {
  ComparisonTopic topic = ComparisonTopic::files;
  std::string node{};
  std::string resource{};   ///< empty if the finding concerns the whole node
  std::string reference{};  ///< the node with which it was compared; can be empty
  bool is_warning = false;  ///< an expired certificate or a missing route; any other finding is a note
  UserMessage evidence{}, remedy{};
  /// It concerns a certificate of a service with declared files. It counts as a warning, but changes no readiness.
  bool is_status_warning = false;

  /// Returns the evidence, followed by the remedy.
  [[nodiscard]] UserMessage text() const;
};
using ComparisonFindings = std::vector<ComparisonFinding>;

/// Returns the value of a transient attribute of the node, or an empty string.
[[nodiscard]] std::string_view node_attribute(const scheduler::Node& node, std::string_view name);
/// Returns what the node has published.
[[nodiscard]] Comparison comparison_of(const scheduler::Node& node);

/// Returns the findings in the comparison of one node, with the warnings first. It omits the resources and nodes that
/// no longer exist, and the paths that relevo-local-files covers. That attribute does not hide an expiry.
[[nodiscard]] ComparisonFindings comparison_findings(const scheduler::ClusterState& cluster, std::string_view node,
                                                     const Comparison& comparison);
/// Returns the same for the published comparisons of all nodes.
[[nodiscard]] ComparisonFindings comparison_findings(const scheduler::ClusterState& cluster);

/// Returns the finding for an account whose IDs differ.
[[nodiscard]] ComparisonFinding owner_finding(std::string_view node, const Difference& difference);
/// Returns the value of the attribute relevo-certificates. It is empty unless a certificate has expired or expires
/// soon.
[[nodiscard]] std::string certificate_alert(std::string_view node, const Comparison& comparison, WallTime now);

}  // namespace relevo::takeover
