// Appends this node's events and configuration changes to the event history, and trims the file.
// relevo-hostd adds the entries that this node has missed.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "resmgr/events/log/configuration_summary.hpp"

namespace relevo::resmgr {

/// The resource manager's writer for the history file. It blocks, so it is used only on the helper thread.
class EventLogWriter {
 public:
  explicit EventLogWriter(std::string path);

  /// Records the difference between `cib`, which has just been stored, and the previous call's. The first call only
  /// sets the baseline. For `is_single_change`, see events::change_entry(). Returns the new entry, if there is one.
  std::optional<events::Entry> record_configuration(std::string cib, WallTime at, bool is_single_change = false);
  /// Appends at least one entry, and removes old entries if the file has grown enough.
  void add(std::span<const events::Entry> entries);

 private:
  std::string path_;
  std::string last_;  ///< the previous configuration; empty if it is not known yet
  std::optional<events::ConfigurationSummary> last_summary_;  ///< of `last_`, once a change has needed it
  std::size_t next_trim_size_;                                ///< the file size at which old entries are next removed
};

}  // namespace relevo::resmgr
