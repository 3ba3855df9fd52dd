// Reads and writes the history file. The resource manager appends lines, relevo-hostd merges missed entries, and
// commands read from the end. Cluster decisions never depend on the file, so appended lines are not synced to disk.
#pragma once

#include <functional>
#include <limits>
#include <span>
#include <string>

#include "common/base/result.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// The value of `until` that sets no upper time limit.
inline constexpr std::int64_t no_time_limit = std::numeric_limits<std::int64_t>::max();

/// A range of the history file.
struct FileRange {
  std::string text;        ///< whole lines
  bool has_older = false;  ///< the time range has older lines that did not fit
};
/// Reads the newest lines whose time is at least `from` and less than `until`, in seconds since 1970.
/// Reads up to `max_bytes` bytes, but at least one line, and does not scan the rest. Errors: not_found, permission.
Result<FileRange> read_range(const std::string& path, std::size_t max_bytes, std::int64_t from = 0,
                             std::int64_t until = no_time_limit);
/// Reads increasingly large parts that end at `until`, until `is_enough` accepts the text or the file is exhausted.
Result<std::string> read_backwards(const std::string& path, std::int64_t until,
                                   const std::function<bool(std::string_view text)>& is_enough);

/// Appends an entry, unless it is a change that has already been merged from another host.
/// Returns the resulting file size. Returns 0 if the file cannot be written, and the entry is then lost.
std::size_t append_entry(const std::string& path, const Entry& entry);
/// Does the same for several entries with one write.
std::size_t append_entries(const std::string& path, std::span<const Entry> entries);
/// Replaces the lines from the byte `offset` onwards with the result of `change`.
///
/// The end of a large file is overwritten in place. A reader may then see a damaged line for a moment, and a power loss
/// may damage those lines. The next merge restores the ones that another host has.
/// Lines that another process appends in the meantime are kept at the end, except for changes that the result has.
/// Errors: try_again (another process has rewritten the file, or the disk is full).
Status rewrite(const std::string& path, std::size_t offset,
               const std::function<std::string(const std::string& text)>& change);

}  // namespace relevo::events
