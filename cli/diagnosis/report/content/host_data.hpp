// One host's part of a report: its size limit, its encoding, and the merged timeline of several hosts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli::cluster_report {

/// The end of the year 9999. Later times are invalid, so sums of times cannot overflow.
inline constexpr std::int64_t max_time_ms = 253'402'300'799'999;

/// A log line with its continuation lines.
struct LogRecord {
  std::int64_t time_ms = 0;  ///< since 1970, by the clock of its host
  std::string file;
  std::string text;  ///< ends with a newline
  bool operator==(const LogRecord&) const = default;
};

struct HostData {
  std::map<std::string, std::string> files;  ///< by name; the text of a log file is in `records`
  std::vector<LogRecord> records;
  bool logs_cut = false;
  std::vector<std::string> omitted_files;
  std::int64_t offset_ms = 0;       ///< how far the clock is ahead of the collecting host's; not encoded
  std::int64_t uncertainty_ms = 0;  ///< the largest possible error of `offset_ms`; not encoded
  bool operator==(const HostData&) const = default;
};

/// Returns whether the name is one component of a path.
[[nodiscard]] bool is_file_name(std::string_view name);

/// Reduces the files and the timeline lines of a host to `max_bytes`.
/// The oldest log records go first. If the other files alone exceed the limit, the largest ones are omitted.
void limit_size(HostData& data, std::string_view host, std::size_t max_bytes);

/// Returns the records of all hosts in the order of their corrected times. Each starts with that time in UTC.
[[nodiscard]] std::string merge_timeline(const std::map<std::string, HostData>& hosts);

/// Returns the data as JSON in ASCII. Bytes that are not valid UTF-8 are replaced.
[[nodiscard]] std::string encode(const HostData& data);
/// Parses the data of another host. Rejects a file name that could leave the host's directory.
[[nodiscard]] std::optional<HostData> decode(std::string_view text);

}  // namespace relevo::cli::cluster_report
