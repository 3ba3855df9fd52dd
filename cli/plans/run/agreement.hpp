// Decides whether the file of a node may become the configuration of the cluster. docs/internals/run.md has the
// reasons.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/plans/run/file.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::cli::run_file {

/// The transient node attribute in which each node publishes its announcement().
inline constexpr const char* announcement_attribute = "relevo-run-loaded";

/// Returns the short digest of a shared_text().
[[nodiscard]] std::string digest_of(const std::string& text);
/// Names the file of a node. A file is new until it has been in effect in the cluster, and again after a SIGHUP.
[[nodiscard]] std::string announcement(const std::string& digest, bool is_new);

/// What a node knows about its partition.
struct Partition {
  std::vector<std::string> online_nodes;
  bool is_quorate = false;
  std::map<std::string, std::string> announcements;  ///< by node
};

/// Errors: the file changes the name, the port, the address of a node, or more than one node of `current`.
Status check_transition(const config::ClusterConfig& current, const File& file);
/// Succeeds if the file may be applied now. Errors: what the cluster is waiting for.
Status check_agreement(const config::ClusterConfig& current, const File& file, const Partition& partition);

}  // namespace relevo::cli::run_file
