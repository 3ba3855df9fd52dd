// The journal on the disk. The resource manager adds lines, relevo-hostd puts in what this host missed, and commands
// read it from its end. Nothing depends on it, so nothing waits for a line to be on disk.
#pragma once

#include <functional>
#include <limits>
#include <string>

#include "common/base/result.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::journal {

inline constexpr std::int64_t no_end = std::numeric_limits<std::int64_t>::max();

struct Part {
  std::string text;  ///< whole lines
  bool has_older = false;
};
/// The newest lines from `from` on that are older than `until` (seconds since 1970): `most` bytes, but one line at
/// least. Nothing else is read. Errors: not_found, permission.
Result<Part> read_part(const std::string& path, std::size_t most, std::int64_t from = 0, std::int64_t until = no_end);
/// The same without a limit that is known before: more is read until `is_enough`, or there is no more.
Result<std::string> read_back(const std::string& path, std::int64_t until,
                              const std::function<bool(std::string_view text)>& is_enough);

/// A change that another host has told of first is left out, here and below. Gives how long the file is then; 0: it
/// cannot be written, which costs that line.
std::size_t add_line(const std::string& path, const Entry& entry);
/// `change` gets the lines from that second on. What others add meanwhile stays behind them. Errors: try_again,
/// somebody else has rewritten it.
Status rewrite(const std::string& path, std::int64_t from,
               const std::function<std::string(const std::string& text)>& change);

}  // namespace relevo::journal
