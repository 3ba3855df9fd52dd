// Compares and merges the history file with the histories of other hosts, at a cost that follows what has changed.
#pragma once

#include <sys/stat.h>

#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/events/log/hour_index.hpp"

namespace relevo::events {

class FileView;

/// Keeps an HourIndex of a history file that other processes append to or replace. Any thread may call it.
class IndexedFile {
 public:
  explicit IndexedFile(std::string path) : path_(std::move(path)) {}

  /// See HourIndex::summary().
  [[nodiscard]] LogSummary summary(WallTime now, std::int64_t since);
  /// See HourIndex::delta_for().
  [[nodiscard]] LogDelta delta_for(const LogSummary& theirs, std::size_t max_bytes, WallTime now);
  /// Merges the lines of other hosts into the file. Returns whether it has changed. Errors: those of rewrite().
  Result<bool> merge(const std::vector<std::string>& texts);

 private:
  /// Updates the index, and returns a reader that is valid as long as the view.
  HourIndex::Reader refresh(const FileView& view);
  void index(const FileView& view, std::size_t unchanged);

  std::string path_;
  std::mutex mutex_;
  HourIndex index_;
  struct stat indexed_{};  ///< the file when it was last indexed
  std::string ending_;     ///< its last bytes at that time
};

}  // namespace relevo::events
