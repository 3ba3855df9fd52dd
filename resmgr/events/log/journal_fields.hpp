// The fields with which an entry of the event history appears in the journal and in a JSON log.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// Returns the MESSAGE_ID for a value of RELEVO_EVENT. packaging/systemd/journal_catalog.py computes the same IDs.
[[nodiscard]] std::string journal_message_id(std::string_view event_name);

/// Returns MESSAGE_ID and those RELEVO_ fields that apply. No field contains the value of a parameter.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> journal_fields(const Entry& entry,
                                                                              const std::string& cluster,
                                                                              const std::string& incident = {});

}  // namespace relevo::events
