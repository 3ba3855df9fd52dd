// Reads parts of the history file, and finds its lines by offset or by time.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <string>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "resmgr/events/log/file/file.hpp"

namespace relevo::events {

/// A read-only view of the file, limited to the size that it had when it was opened.
class FileView {
 public:
  explicit FileView(const std::string& path) : file_(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
    if (file_.valid() && ::fstat(file_.get(), &status_) == 0) size_ = static_cast<std::size_t>(status_.st_size);
  }

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] const struct stat& status() const { return status_; }
  [[nodiscard]] const io::Fd& file() const { return file_; }

  [[nodiscard]] std::string read(std::size_t from, std::size_t to) const {
    std::string out(std::min(to, size_) - std::min(from, size_), '\0');
    std::size_t have = 0;
    while (have < out.size()) {
      const auto got = ::pread(file_.get(), out.data() + have, out.size() - have, static_cast<off_t>(from + have));
      if (got <= 0) break;
      have += static_cast<std::size_t>(got);
    }
    out.resize(have);
    return out;
  }

  /// Returns the offset of the first line that starts at or after `from`.
  [[nodiscard]] std::size_t line_from(std::size_t from) const {
    constexpr std::size_t step = 16U << 10;
    if (from == 0) return 0;
    for (auto at = from - 1; at < size_; at += step)
      if (const auto end = read(at, at + step).find('\n'); end != std::string::npos) return at + end + 1;
    return size_;
  }

  /// Returns the offset of the first line whose time is at least `seconds`. The binary search assumes sorted lines.
  [[nodiscard]] std::size_t line_at_time(std::int64_t seconds) const {
    if (seconds == no_time_limit) return size_;
    std::size_t low = 0, high = seconds <= 0 ? 0 : size_;
    while (low < high) {
      const auto middle = low + (high - low) / 2;
      if (is_before(line_from(middle), seconds))
        low = middle + 1;
      else
        high = middle;
    }
    return line_from(low);
  }

 private:
  /// Returns whether the line at that offset is older than `seconds`. For a line without a time, the next line decides.
  [[nodiscard]] bool is_before(std::size_t line, std::int64_t seconds) const {
    constexpr std::string_view begin = "{\"at\":";
    for (; line < size_; line = line_from(line + 1)) {
      const auto head = read(line, line + 32);
      if (!head.starts_with(begin)) continue;
      const auto digits = std::string_view(head).substr(begin.size());
      if (const auto at = parse_int(digits.substr(0, digits.find_first_not_of("-0123456789")))) return *at < seconds;
    }
    return false;
  }

  io::Fd file_;
  struct stat status_{};
  std::size_t size_ = 0;
};

}  // namespace relevo::events
