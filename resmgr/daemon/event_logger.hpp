// Writes the entries of the event history to the log, with their fields and their incident.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "common/base/note.hpp"
#include "common/io/root.hpp"
#include "resmgr/events/log/incident_tracker.hpp"

namespace relevo::resmgr {

/// Logs an event at once, although the history holds it back until its configuration is on disk.
class EventLogger {
 public:
  void set_cluster_name(std::string name) { cluster_ = std::move(name); }
  /// Logs an event that happened under the configuration `change_number`.
  void log_event(Level level, const events::Entry& event, std::uint64_t change_number);
  /// Logs the author and the version of a change. The description is omitted, because it can contain secrets.
  void log_change(const events::Entry& change) const;

 private:
  std::string cluster_;
  events::IncidentTracker incidents_;
  std::uint64_t change_number_ = 0;
};

/// Returns whether the cluster configuration selects the JSON log format. Reads the file, so it can block.
[[nodiscard]] bool is_json_log_configured(const io::Root& root);

}  // namespace relevo::resmgr
