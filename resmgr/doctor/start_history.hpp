// Derives the real starts of a resource from the event history.
#pragma once

#include "resmgr/doctor/work.hpp"
#include "resmgr/events/log/incidents.hpp"

namespace relevo::doctor {

/// The items of a history that concern the starts on one node.
class StartHistory {
 public:
  StartHistory(const std::vector<events::Entry>& entries, const std::string& node);

  /// Applies the items after `since_ms`. Returns whether the resource has started successfully in that time.
  bool apply(const ResourceCheck& resource, std::int64_t since_ms, takeover::StartEvidence& start) const;

 private:
  std::multimap<std::string, std::pair<std::int64_t, UserMessage>> items_;  ///< by resource, with their time
};

}  // namespace relevo::doctor
