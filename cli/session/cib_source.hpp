// Selects where a command finds the CIB: the running cluster, a file, or a shadow CIB.
// No other code reads or sets the environment variables CIB_file, CIB_shadow, CIB_shadow_dir and CIB_user.
#pragma once

#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::session {

/// The source of the CIB.
struct CibSource {
  std::string file;                   ///< a CIB file, or empty for the cluster that runs on this node
  std::string root;                   ///< the value of --root
  std::optional<Duration> timeout{};  ///< the value of --timeout, which limits each request to the cluster
};

/// Returns `given` if it is not empty, and otherwise the value of CIB_file. An empty result means the running cluster.
[[nodiscard]] std::string selected_file(const std::string& given = {});
/// Like selected_file(), but ignores the active shadow CIB.
[[nodiscard]] std::string selected_file_without_shadow();
/// Sets CIB_file for this process and its children. An empty `file` selects the running cluster.
void select_file(const std::string& file);

/// Returns the name of the active shadow CIB, or an empty string if there is none.
[[nodiscard]] std::string selected_shadow();
/// Sets CIB_shadow for this process and its children. An empty `name` removes the variable. CIB_file does not change.
void select_shadow(const std::string& name);
/// Returns the path of the shadow CIB with this name.
[[nodiscard]] std::string shadow_file(const std::string& name);
/// Points CIB_file at the active shadow CIB, if there is one. Call it before any command runs.
void select_shadow_file();

/// Returns the user to record as the author of a change: the value of CIB_user, or else the effective user.
[[nodiscard]] std::string calling_user();

/// Connects to the resource manager of this node. `root` is the value of --root. Errors: not_connected, permission.
Result<resmgr::Client> connect_to_cluster(const std::string& root, std::optional<Duration> timeout = {});

/// Reads the CIB once without parsing it, for commands that change nothing.
///
/// A file may be compressed with bzip2, and `-` means standard input. For a file, only Snapshot::cib is set.
/// Errors: as for connect_to_cluster() and read_input().
Result<resmgr::Snapshot> read_snapshot(const CibSource& source);

/// Fails if `source` is a file (-f). For commands that need the running cluster.
Status need_live(const CibSource& source);

}  // namespace relevo::cli::session
