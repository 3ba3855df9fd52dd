// Formats the parts of a message, and the whole message as a mail or as the body of a webhook request.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/notifier/state.hpp"

namespace relevo::notifier {

/// Formats a duration as `0.4 s`, `12.0 s`, `3 min 5 s` or `2 h 10 min`.
[[nodiscard]] std::string duration_text(std::int64_t ms);
/// Formats milliseconds since 1970 as `2027-01-05 12:00:00 UTC`.
[[nodiscard]] std::string time_text(std::int64_t ms);
/// Lists the first few names, and the number of the others.
[[nodiscard]] UserMessage first_names(const Names& names);
/// Returns the first few lines, and a line with the number of the others.
[[nodiscard]] std::vector<UserMessage> first_lines(std::vector<UserMessage> lines);
/// Renders a message as one line of valid UTF-8 that is short enough for a mail.
[[nodiscard]] std::string one_line(const UserMessage& message);

/// Who sends a message.
struct Origin {
  std::string cluster, node;
};

/// Returns the input for `sendmail -t`. An empty `sender` leaves the From header to sendmail.
[[nodiscard]] std::string format_mail(const Message& message, const Origin& origin,
                                      const std::vector<std::string>& addresses, const std::string& sender);
/// Returns a JSON object. Its member `text` has the whole message, as Slack and Mattermost expect.
[[nodiscard]] std::string format_webhook(const Message& message, const Origin& origin);

}  // namespace relevo::notifier
