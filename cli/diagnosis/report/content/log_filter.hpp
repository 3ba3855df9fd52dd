// Selects the log records of a period, and hides the secrets in text.
#pragma once

#include <deque>
#include <functional>
#include <set>

#include "cli/diagnosis/report/content/host_data.hpp"

namespace relevo::cli::cluster_report {

/// What a host collects. The times are inclusive, and refer to that host's clock.
struct Selection {
  std::int64_t from_ms = 0, to_ms = 0;
  std::size_t max_bytes = 0;
};

/// Reads a log line by line, and keeps the last `max_bytes` of the period.
class LogFilter {
 public:
  /// Converts a time in the log's time zone to UTC. Both are seconds since 1970.
  using ToUtc = std::function<std::int64_t(std::int64_t)>;

  LogFilter(std::string file, Selection selection, ToUtc to_utc)
      : file_(std::move(file)), selection_(selection), to_utc_(std::move(to_utc)) {}

  /// Takes a line in text or JSON format, without its newline. A line without a time continues the preceding record.
  void add(std::string_view line);
  /// Adds the log file and its records to `data`.
  void move_to(HostData& data);

 private:
  std::string file_;
  Selection selection_;
  ToUtc to_utc_;
  std::deque<LogRecord> records_;
  std::size_t size_ = 0;
  bool is_selected_ = false, is_cut_ = false;
};

/// Hides `secrets`, secret options and the passwords of URLs. An unclosed quote affects only its own line.
[[nodiscard]] std::string redact(std::string text, const std::set<std::string>& secrets);

}  // namespace relevo::cli::cluster_report
