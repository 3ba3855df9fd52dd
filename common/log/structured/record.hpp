// A log entry with fields, and its two encodings.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

namespace relevo::log {

/// Names and values, such as `RELEVO_NODE` and `n1`. The names follow systemd.journal-fields(7).
using Fields = std::vector<std::pair<std::string, std::string>>;

/// One entry of a structured log.
struct Record {
  std::string program;
  int priority = 0;  ///< a severity from syslog.h
  std::string message;
  Fields fields;
};

/// Returns the record in the native protocol of the journal. A line break in a value cannot forge a field.
[[nodiscard]] std::string to_journal_datagram(const Record& record);
/// Returns the record as one JSON object without a line break. Long values are cut until it fits into `max_size`.
[[nodiscard]] std::string to_json_line(const Record& record, std::size_t max_size);

}  // namespace relevo::log
