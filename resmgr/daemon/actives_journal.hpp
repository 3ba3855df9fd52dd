// Saves each change of the active resources without rewriting the whole list.
//
// All releases read `executor-state`, so its format is fixed. The changes of a long list are appended to a second file,
// and merged into `executor-state` shortly afterward.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/io/fd.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/daemon/actives_file.hpp"

namespace relevo::resmgr {

/// Writes the list of resources that may be active on this node. load_actives() reads it.
class ActivesJournal {
 public:
  /// Starts with an empty list. The first save() replaces the file at `path`.
  explicit ActivesJournal(std::string path) : path_(std::move(path)) {}

  /// Saves the changes, so that they survive a crash of this process. Errors: I/O; the next call saves them again.
  Status save(const std::string& node, const controller::ActiveChanges& changes);
  /// Returns whether the main file lacks any changes.
  [[nodiscard]] bool needs_merge() const { return needs_merge_; }
  /// Rewrites the main file if it lacks any changes, and removes the journal. Errors: I/O.
  Status merge();
  /// Waits until the last successful save() or merge() is on the disk. Errors: I/O.
  Status sync() const;
  /// Removes the files and keeps the list. The next save() writes all of it again.
  void remove_files();
  /// Returns the IDs of the resources, sorted.
  [[nodiscard]] const std::vector<std::string>& resources() const { return resources_; }

 private:
  [[nodiscard]] bool append(const controller::ActiveChanges& changes);

  std::string path_, node_;
  std::map<std::string, executor::Operation> operations_;
  std::vector<std::string> resources_;  ///< the sorted keys of `operations_`, which are needed after each change
  std::string base_digest_;             ///< of the main file; empty if nothing may be appended
  io::Fd journal_;
  bool needs_merge_ = false;
};

/// Returns the path of the journal that belongs to the main file at `path`.
[[nodiscard]] std::string actives_journal_path(const std::string& path);
/// Applies a journal to the list that was read from `base`, the content of the main file.
/// It ignores an incomplete last record, and a journal that was written for another content of that file.
void replay_actives_journal(BytesView journal, std::string_view base, Actives& actives);

}  // namespace relevo::resmgr
