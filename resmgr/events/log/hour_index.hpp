// Finds the hours in which the event histories of two hosts differ, by a digest of each hour.
// A history can have 20 MiB, so the index reads only the hours that have changed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/time.hpp"

namespace relevo::events {

/// A summary of one host's history.
struct LogSummary {
  std::int64_t since = 0;                     ///< seconds since 1970; older entries may have been removed
  std::map<std::int64_t, std::string> hours;  ///< a digest for each hour that has entries, by hours since 1970
  std::string resume_at{};  ///< a result of resume_point(), to ask for the lines before the last LogDelta
};

/// The lines to send to another host.
struct LogDelta {
  std::string text;
  bool has_more = false;  ///< more lines differ than fit into `text`
};

/// The key under which LogSummary::resume_at is sent among the hours. Earlier releases skip a key that is not a number.
inline constexpr const char* resume_key = "resume";
/// Returns a text that identifies the first line of a LogDelta.
[[nodiscard]] std::string resume_point(std::string_view delta);

/// Knows the position and the digest of each hour of one history.
class HourIndex {
 public:
  /// Returns the bytes of the history from the offset `begin` up to the offset `end`.
  using Reader = std::function<std::string(std::size_t begin, std::size_t end)>;

  /// Records that the history now has `size` bytes, of which the first `unchanged` are as in the last call.
  void update(const Reader& read, std::size_t unchanged, std::size_t size);

  /// Returns the digests of the hours from `since` onwards, in seconds since 1970.
  [[nodiscard]] LogSummary summary(WallTime now, std::int64_t since = 0) const;
  /// Returns the lines of the hours whose digest differs from that in `theirs`. The newest lines are selected first, up
  /// to `max_bytes` bytes. At least one new line is returned, whatever its size.
  [[nodiscard]] LogDelta delta_for(const Reader& read, const LogSummary& theirs, std::size_t max_bytes,
                                   WallTime now) const;
  /// Returns the offset before which merge() would neither change nor need a line, given these lines of another host.
  [[nodiscard]] std::size_t merge_offset(std::string_view theirs) const;

 private:
  struct Hour {
    std::size_t begin = 0, end = 0;       ///< after a step of the clock, lines of other hours lie in between
    std::string digest;                   ///< empty if other hosts need none of the lines
    std::vector<std::size_t> identities;  ///< hashes of the marks and versions
  };

  /// Returns the start of the first whole hour from which apply_retention() has removed nothing.
  [[nodiscard]] std::int64_t kept_since(WallTime now) const;

  std::map<std::int64_t, Hour> hours_;
  std::size_t size_ = 0;
};

}  // namespace relevo::events
