// Decides from the published paths which services have data that does not move with them.
//
// Each node also publishes copies of the paths that only other nodes have found. A finding therefore remains while the
// node with the data is down, which is when clients miss the data.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/takeover/data_paths.hpp"

namespace relevo::takeover {

/// A unit that a service of `relevo service` names.
struct DataUnit {
  std::string service, resource;
  std::string name;
  std::vector<std::string> members;   ///< includes `name`
  std::vector<std::string> patterns;  ///< from relevo-local-files
};
/// Returns the units of all services, including stopped ones.
[[nodiscard]] std::vector<DataUnit> data_units(const scheduler::ClusterState& cluster);

/// Returns whether a pattern of relevo-local-files matches the path, or a directory that contains it.
[[nodiscard]] bool matches_local_files(const std::string& path, const std::vector<std::string>& patterns);
/// Returns whether the patterns of the unit declare that the data is meant to be local.
[[nodiscard]] bool is_intended(const DataPath& data, const DataUnit& unit);

/// Returns the paths that the nodes have published. A copy counts only while the node that found it publishes nothing.
[[nodiscard]] DataPaths published_data(const scheduler::ClusterState& cluster);
/// Returns what `node` stores and publishes next: its own paths in `stored`, and copies of the others.
/// It drops the paths of removed services and nodes, and those that are intended.
[[nodiscard]] DataPaths data_to_publish(const scheduler::ClusterState& cluster, const std::string& node,
                                        const DataPaths& stored);

/// Replaces each byte of a control character or of invalid UTF-8 with `?`, which as a pattern matches that byte.
[[nodiscard]] std::string printable_path(std::string path);
/// Returns sorted, printable paths for a message. Several paths in one directory are replaced by that directory.
[[nodiscard]] std::vector<std::string> displayed_paths(const std::vector<std::string>& paths);
/// Returns the options of `relevo service` that keep `patterns` and also cover the displayed `paths`.
[[nodiscard]] std::string local_files_options(const std::vector<std::string>& paths,
                                              const std::vector<std::string>& patterns = {});

/// The data of one service that does not move.
struct LocalData {
  std::string service;
  std::vector<std::string> paths{};                               ///< the result of displayed_paths(); never empty
  std::map<std::string, std::vector<std::string>> by_resource{};  ///< the same for each unit that has data
  std::vector<std::string> patterns{};                            ///< from relevo-local-files

  /// Returns the sentence that names the service and the paths.
  [[nodiscard]] UserMessage finding() const;
  /// Returns the consequence and the alternatives.
  [[nodiscard]] UserMessage remedy() const;
};
/// Returns the services that have data among `found`, unless it is intended.
[[nodiscard]] std::vector<LocalData> local_data(const scheduler::ClusterState& cluster, const DataPaths& found);
/// Returns the same for the published paths.
[[nodiscard]] std::vector<LocalData> local_data(const scheduler::ClusterState& cluster);

}  // namespace relevo::takeover
