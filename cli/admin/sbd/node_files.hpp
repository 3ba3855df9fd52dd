// Changes the SBD settings in the files of this node, in a way that can be undone if another node fails.
#pragma once

#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "common/sbd/config.hpp"

namespace relevo::cli::sbd_admin {

/// A change to the files of one node.
struct FileChange {
  sbd::Variables variables{};
  bool loads_softdog_at_boot = false;
  std::optional<bool> enabled{};  ///< edits cluster.conf too; a running cluster needs a reload instead
};

/// Saves the current files under `id`, and then changes them. It validates the result before it writes anything.
Status change_local_files(const io::Root& root, const std::string& id, const FileChange& change);
/// Restores the files. It does nothing unless the last change on this node had that `id`.
Status restore_local_files(const io::Root& root, const std::string& id);

}  // namespace relevo::cli::sbd_admin
