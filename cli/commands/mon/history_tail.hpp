// Reads the most recent entries of this node's event history for the dashboard.
#pragma once

#include <string>
#include <vector>

#include "resmgr/events/log/event_log.hpp"

namespace relevo::cli::mon {

/// A cache of the last 64 KiB of the history file.
class HistoryTail {
 public:
  explicit HistoryTail(std::string path) : path_(std::move(path)) {}
  /// Returns the entries, oldest first. Reads the file again only if its size has changed.
  const std::vector<events::Entry>& entries();

 private:
  std::string path_;
  std::int64_t size_ = -1;
  std::vector<events::Entry> entries_;
};

}  // namespace relevo::cli::mon
