// Replaces a set of files so that an interruption at any point can be completed, and destroys no content.
//
//   1. prepare() writes the new entries to staging directories on the file systems of their targets, and copies the
//      files that they displace. It flushes both. The targets are still untouched.
//   2. It durably writes the marker, which lists all renames and deletions. From now on the installation counts.
//   3. complete() performs them, flushes the directories, and removes the marker. It needs no free space, and it can
//      be repeated. The unit relevo-files@ runs it before a start.
#pragma once

#include "cli/plans/files/tree.hpp"

namespace relevo::cli::files {

/// The installations of one service. The caller must keep two processes from using it at once.
class Installer {
 public:
  /// `directory` has the marker. Each installation saves the displaced files in a new directory below `saved`.
  Installer(std::string directory, std::string saved, std::string name)
      : directory_(std::move(directory)), saved_(std::move(saved)), name_(std::move(name)) {}

  /// Performs steps 1 and 2 for the paths that differ between `disk` and `wanted`. The installation also replaces the
  /// `records`, which are files in `directory`. Returns the directory of the displaced files, if there are any.
  /// After an error, nothing has changed.
  Result<std::string> prepare(const Snapshot& disk, const Snapshot& wanted,
                              const std::map<std::string, std::string>& records = {}) const;
  /// Returns whether the marker exists.
  [[nodiscard]] bool is_pending() const;
  /// Performs step 3 if the marker exists, and removes what an interrupted step 1 has left.
  /// An entry that was edited since step 1 is renamed in its directory. Returns the new paths of those.
  Result<Strings> complete() const;
  /// Abandons an installation. Call it only between prepare() and the first complete().
  Status cancel() const;

 private:
  void remove_staging_directories() const;

  std::string directory_, saved_, name_;
};

}  // namespace relevo::cli::files
