// What each node publishes about its revisions, and what the status concludes from the reports of all nodes.
//
// A report has no digest of a file, so it helps no reader to guess a secret.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>

#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::file_sync {

/// The place of a revision in the history of a service's files.
struct Lineage {
  std::string id{};          ///< empty if there is no revision
  std::uint64_t number = 0;  ///< one more than the highest number of its parents; two revisions can have the same
  Strings ancestors{};       ///< the IDs of the latest ones, with the newest first

  /// Returns whether this revision is `other` or is known to descend from it. Always true if `other` has an empty ID.
  [[nodiscard]] bool includes(const Lineage& other) const;
  bool operator==(const Lineage&) const = default;
};

/// The state of one service's files on one node.
struct Report {
  Lineage lineage{};
  std::int64_t time = 0;  ///< when the revision was made, in seconds since 1970
  bool has_edits = false;
  bool has_rejected = false;   ///< the service has failed there with a newer revision
  bool has_new_paths = false;  ///< the revision does not cover all declared paths
  bool has_error = false;      ///< the node cannot read or install the files
  bool operator==(const Report&) const = default;
};
/// The reports by files_instance() of their service.
using Reports = std::map<std::string, Report>;

/// Returns the value of the attribute #file-revisions.
[[nodiscard]] std::string encode_reports(const Reports& reports);
/// Skips the words that it cannot read.
[[nodiscard]] Reports decode_reports(std::string_view text);
/// Returns the value of that attribute without the services that a filtered CIB does not show.
[[nodiscard]] std::string visible_reports(const cib::Document& view, std::string_view text);

/// How a node compares with the others.
enum class NodeState : std::uint8_t { current, old, edited, conflict, rejected, none, unknown };

/// The files of one service on one node.
struct NodeRevision {
  std::string node{};
  bool is_online = false, runs_service = false;
  Report report{};
  NodeState state = NodeState::unknown;
  UserMessage warning{};  ///< with its remedy; empty for a current node and for an offline one
};

/// Sets the state and the warning of each node that has reported. Such a node must not have the state `unknown` before.
void judge_nodes(std::vector<NodeRevision>& nodes, const std::string& service);
/// Returns the nodes that need the files: those that may run the service, and those that have a revision. The second
/// kind includes a node that is banned only for a while.
[[nodiscard]] std::vector<NodeRevision> node_revisions(const scheduler::ClusterState& cluster,
                                                       const Declaration& declaration);
/// Returns a text such as `revision 3 on node1, node2`.
[[nodiscard]] std::string revisions_text(const std::vector<NodeRevision>& nodes);
/// Returns the list that `relevo status --json`, `relevo service list --json` and the API show.
[[nodiscard]] nlohmann::json to_json(const std::vector<NodeRevision>& nodes);
/// Returns what keeps a failover to `target` from serving the latest files: a renewal that was not deployed, or another
/// revision on that node. It is empty if there is no such problem.
[[nodiscard]] UserMessage failover_problem(const scheduler::ClusterState& cluster, const Declaration& declaration,
                                           const std::string& target);
/// Returns the warnings about the files of all services.
[[nodiscard]] std::vector<UserMessage> revision_warnings(const cib::Document& document,
                                                         const scheduler::ClusterState& cluster);

}  // namespace relevo::file_sync
