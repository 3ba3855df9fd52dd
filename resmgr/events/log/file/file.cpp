// File access for the history. A writer holds flock(2) on the file. A rewrite replaces the file, so after taking the
// lock a writer checks that the path still refers to the locked file.
#include "resmgr/events/log/file/file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/history.hpp"

namespace relevo::events {
namespace {

constexpr mode_t event_log_mode = 0600;  // undo patches can contain passwords
constexpr std::size_t initial_read_size = 256U << 10;

/// A read-only view of the file, limited to the size that it had when it was opened.
class FileView {
 public:
  explicit FileView(const std::string& path) : file_(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
    struct stat info{};
    if (file_.valid() && ::fstat(file_.get(), &info) == 0) size_ = static_cast<std::size_t>(info.st_size);
  }

  [[nodiscard]] std::size_t size() const { return size_; }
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
  std::size_t size_ = 0;
};

/// Returns whether `path` still refers to the open file.
bool is_same_file(const io::Fd& file, const std::string& path) {
  struct stat opened{}, named{};
  return ::fstat(file.get(), &opened) == 0 && ::stat(path.c_str(), &named) == 0 && opened.st_ino == named.st_ino &&
         opened.st_dev == named.st_dev;
}

/// Opens and locks the file. The lock lasts until the descriptor is closed. Returns an invalid descriptor on error.
io::Fd lock(const std::string& path, int flags) {
  while (true) {
    io::Fd file(::open(path.c_str(), flags | O_CLOEXEC, event_log_mode));
    if (!file.valid() || ::flock(file.get(), LOCK_EX) != 0) return {};
    if (is_same_file(file, path)) return file;
    if (!io::file_exists(path) && (flags & O_CREAT) == 0) return {};
  }
}

std::size_t size_of(const io::Fd& file) {
  struct stat info{};
  return ::fstat(file.get(), &info) == 0 ? static_cast<std::size_t>(info.st_size) : 0;
}

bool write_all(const io::Fd& file, std::string_view text) {
  return ::write(file.get(), text.data(), text.size()) == static_cast<ssize_t>(text.size());
}

/// Returns whether the end of the file already records this change. A returning host may receive a change from another
/// host before its own resource manager records it.
bool is_recorded_in(const std::string& path, const Entry& change) {
  if (change.version.empty()) return false;
  const auto newest = read_range(path, initial_read_size);
  // Decoding is slow, and the version is nearly always new.
  if (!newest || newest->text.find(fmt::format("\"{}\"", change.version)) == std::string::npos) return false;
  const auto entries = decode(newest->text);
  return std::any_of(entries.begin(), entries.end(), [&](const Entry& one) {
    return one.version == change.version && one.fingerprint_after == change.fingerprint_after;
  });
}

/// Returns `lines` without the changes that the file already records.
std::string unrecorded_lines(const std::string& path, std::string_view lines) {
  std::string out;
  for (const auto& line : split(lines, '\n'))
    if (const auto read = decode(line); !line.empty() && (read.empty() || !is_recorded_in(path, read.front())))
      out += line + "\n";
  return out;
}

}  // namespace

Result<FileRange> read_range(const std::string& path, std::size_t max_bytes, std::int64_t from, std::int64_t until) {
  const FileView file(path);
  if (file.size() == 0) {
    const auto text = io::read_file(path);  // only to obtain the error, if the file is not simply empty
    return text ? Result<FileRange>(FileRange{}) : pass(text.error());
  }
  const auto end = file.line_at_time(until), first = std::min(file.line_at_time(from), end);
  auto begin = end - first > max_bytes ? file.line_from(end - max_bytes) : first;
  // If the last line alone is longer than `max_bytes`, the range is widened until it contains that line.
  for (auto step = max_bytes; begin >= end && begin > first; step *= 2)
    begin = end - first > step ? file.line_from(end - step) : first;
  return FileRange{file.read(begin, end), begin > first};
}

Result<std::string> read_backwards(const std::string& path, std::int64_t until,
                                   const std::function<bool(std::string_view)>& is_enough) {
  for (auto max_bytes = initial_read_size;; max_bytes *= 4) {
    auto range = read_range(path, max_bytes, 0, until);
    if (!range) return pass(range.error());
    if (!range->has_older || is_enough(range->text)) return std::move(range->text);
  }
}

std::size_t append_entry(const std::string& path, const Entry& entry) {
  const auto line = encode(entry) + "\n";
  const auto file = lock(path, O_WRONLY | O_APPEND | O_CREAT);
  if (!file.valid()) return 0;
  const auto before = size_of(file);
  if (is_recorded_in(path, entry)) return before;
  if (write_all(file, line)) return before + line.size();
  // The disk is probably full, which the writer of the CIB reports. A partial line would corrupt the next one.
  (void)!::ftruncate(file.get(), static_cast<off_t>(before));
  return 0;
}

Status rewrite(const std::string& path, std::int64_t from,
               const std::function<std::string(const std::string&)>& change) {
  // The size is read under the lock, so that it does not fall inside a line that is being appended.
  auto file_lock = lock(path, O_RDONLY);
  const FileView view(path);
  file_lock.reset();
  const auto begin = view.line_at_time(from);
  const auto text = view.read(begin, view.size());
  const auto changed = change(text);
  if (changed == text) return {};
  // The slow write happens without the lock, so that it does not block processes that append.
  // relevo-resmgrd and relevo-hostd can both be here, so each has its own temporary file.
  const auto temp_path = fmt::format("{}.new{}", path, ::getpid());
  if (auto written = io::write_file_durably(temp_path, view.read(0, begin) + changed, event_log_mode); !written)
    return written;
  file_lock = lock(path, O_RDONLY);
  const io::Fd out(::open(temp_path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC));
  std::error_code error;
  if (file_lock.valid() && is_same_file(view.file(), path) &&
      write_all(out, unrecorded_lines(temp_path, FileView(path).read(view.size(), size_of(file_lock))))) {
    std::filesystem::rename(temp_path, path, error);
    if (!error) return {};
  }
  std::filesystem::remove(temp_path, error);
  return fail(ErrorKind::try_again, msg::history::concurrent_rewrite(path));
}

}  // namespace relevo::events
