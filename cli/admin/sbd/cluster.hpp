// The configuration and the state of watchdog fencing, as this node sees them.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/config_change.hpp"
#include "common/base/result.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/root.hpp"
#include "common/watchdog/state.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::sbd_admin {

/// What the local membership daemon reports.
struct LiveState {
  std::string local_node;
  std::vector<std::string> members;
  bool quorate = false;
  watchdog::State watchdog{};
};

/// The cluster that this node belongs to.
struct Cluster {
  io::Root root;
  session::ConfigFile file;
  config::ClusterConfig config;
  std::optional<LiveState> live{};  ///< empty if the cluster is not running on this node

  /// Returns whether cluster.conf enables watchdog fencing.
  [[nodiscard]] bool is_enabled() const;
  [[nodiscard]] std::vector<std::string> node_names() const;
  [[nodiscard]] bool is_member(const std::string& node) const;
  /// Returns what a node last reported.
  [[nodiscard]] watchdog::NodeState state_of(const std::string& node) const;
};

/// Reads cluster.conf, and queries the membership daemon. Errors: not_found, if no cluster is configured.
Result<Cluster> read_cluster(const io::Root& root);
/// Like read_cluster(), but also fails unless watchdog fencing is enabled and the cluster is running on this node.
Result<Cluster> read_active_cluster(const io::Root& root);
/// Returns whether this host has a valid cluster.conf that enables watchdog fencing. It does not query the daemon.
[[nodiscard]] bool is_enabled(const io::Root& root);
/// Returns the CIB of the running cluster, or the stored one if the cluster is stopped on this node.
Result<cib::Document> read_cib(const Cluster& cluster);

/// Applies the edited text of cluster.conf on all members or on none.
Status reload_with(const Cluster& cluster, const Result<std::string>& text);

/// Returns whether a node has started watchdog fencing with its settings, and may run resources.
[[nodiscard]] bool is_ready(watchdog::Mode mode);

/// Waits until the DC has recorded in the CIB that the cluster can fence with watchdogs.
Status wait_for_resource_manager(const Cluster& cluster);

/// A condition on the state that a node reports.
using NodeCondition = std::function<bool(const std::string& node, const watchdog::NodeState& state)>;
/// Waits until all members have met the condition for `stable_for`. An error names each member that has not.
Status wait_for_watchdogs(const io::Root& root, const NodeCondition& condition, std::chrono::seconds stable_for = {});

}  // namespace relevo::cli::sbd_admin
