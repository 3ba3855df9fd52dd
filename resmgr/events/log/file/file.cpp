// File access for the history. A writer holds flock(2) on the file. A rewrite can replace the file, so after taking the
// lock a writer checks that the path still refers to the locked file.
#include "resmgr/events/log/file/file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/history.hpp"
#include "resmgr/events/log/file/file_view.hpp"

namespace relevo::events {
namespace {

constexpr mode_t event_log_mode = 0600;  // undo patches can contain passwords
constexpr std::size_t initial_read_size = 256U << 10;
/// A rewrite of at most this many bytes, at the end of a larger file, is made in place.
constexpr std::size_t max_in_place_size = 1U << 20;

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

/// Returns whether the lines record this change.
bool has_change(std::string_view lines, const Entry& change) {
  // Decoding is slow, and the version is nearly always new.
  if (change.version.empty() || lines.find(fmt::format("\"{}\"", change.version)) == std::string::npos) return false;
  return std::ranges::any_of(decode(lines), [&](const Entry& one) {
    return one.version == change.version && one.fingerprint_after == change.fingerprint_after;
  });
}

/// Returns whether the end of the file already records this change. A returning host may receive a change from another
/// host before its own resource manager records it.
bool is_recorded_in(const std::string& path, const Entry& change) {
  if (change.version.empty()) return false;
  const auto newest = read_range(path, initial_read_size);
  return newest && has_change(newest->text, change);
}

/// Returns `lines` without the changes that the file already records.
std::string unrecorded_lines(const std::string& path, std::string_view lines) {
  std::string out;
  for (const auto& line : split(lines, '\n'))
    if (const auto read = decode(line); !line.empty() && (read.empty() || !is_recorded_in(path, read.front())))
      out += line + "\n";
  return out;
}

/// Returns whether the file is still that of `view`, and still has `text` at the end of that view. The caller holds the
/// lock. Another process may have appended lines.
bool is_unchanged(const FileView& view, const std::string& path, std::string_view text) {
  const auto length = std::min(text.size(), max_in_place_size);
  return is_same_file(view.file(), path) && text.ends_with(view.read(view.size() - length, view.size())) &&
         size_of(view.file()) >= view.size();
}

/// Overwrites the file from `begin` onwards, and keeps the lines that were appended after `view` was opened.
/// Copying the whole file would make each merge as slow as the history is long.
Status rewrite_in_place(const std::string& path, const FileView& view, std::size_t begin, std::string_view text,
                        std::string changed) {
  const auto file = lock(path, O_WRONLY);
  if (!file.valid() || !is_unchanged(view, path, text))
    return fail(ErrorKind::try_again, msg::history::concurrent_rewrite(path));
  const auto size = size_of(file);
  for (const auto& line : split(FileView(path).read(view.size(), size), '\n'))
    if (const auto read = decode(line); !line.empty() && (read.empty() || !has_change(changed, read.front())))
      changed += line + "\n";
  const auto write_at = [&](std::string_view bytes, std::size_t offset) {
    return ::pwrite(file.get(), bytes.data(), bytes.size(), static_cast<off_t>(offset)) == std::ssize(bytes);
  };
  // The file grows first, so that a full disk leaves the old lines intact.
  const auto overlap = std::min(changed.size(), size - begin);
  const bool is_written = write_at(std::string_view(changed).substr(overlap), size) &&
                          write_at(std::string_view(changed).substr(0, overlap), begin);
  const bool is_cut = ::ftruncate(file.get(), static_cast<off_t>(is_written ? begin + changed.size() : size)) == 0;
  return is_written && is_cut ? Status() : fail(ErrorKind::try_again, msg::history::rewrite_failed(path));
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

std::size_t append_entry(const std::string& path, const Entry& entry) { return append_entries(path, {&entry, 1}); }

std::size_t append_entries(const std::string& path, std::span<const Entry> entries) {
  const auto file = lock(path, O_WRONLY | O_APPEND | O_CREAT);
  if (!file.valid()) return 0;
  const auto before = size_of(file);
  std::string lines;
  for (const auto& entry : entries)
    if (!is_recorded_in(path, entry)) lines.append(encode(entry)).push_back('\n');
  if (write_all(file, lines)) return before + lines.size();
  // The disk is probably full, which the writer of the CIB reports. A partial line would corrupt the next one.
  (void)!::ftruncate(file.get(), static_cast<off_t>(before));
  return 0;
}

Status rewrite(const std::string& path, std::size_t offset,
               const std::function<std::string(const std::string&)>& change) {
  // The size is read under the lock, so that it does not fall inside a line that is being appended.
  auto file_lock = lock(path, O_RDONLY);
  const FileView view(path);
  file_lock.reset();
  const auto begin = view.line_from(offset);
  const auto text = view.read(begin, view.size());
  const auto changed = change(text);
  if (changed == text) return {};
  if (begin > initial_read_size && text.size() <= max_in_place_size)
    return rewrite_in_place(path, view, begin, text, changed);
  // The slow write happens without the lock, so that it does not block processes that append.
  // relevo-resmgrd and relevo-hostd can both be here, so each has its own temporary file.
  const auto temp_path = fmt::format("{}.new{}", path, ::getpid());
  if (auto written = io::write_file_durably(temp_path, view.read(0, begin) + changed, event_log_mode); !written)
    return written;
  file_lock = lock(path, O_RDONLY);
  const io::Fd out(::open(temp_path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC));
  std::error_code error;
  if (file_lock.valid() && is_unchanged(view, path, text) &&
      write_all(out, unrecorded_lines(temp_path, FileView(path).read(view.size(), size_of(file_lock))))) {
    std::filesystem::rename(temp_path, path, error);
    if (!error) return {};
  }
  std::filesystem::remove(temp_path, error);
  return fail(ErrorKind::try_again, msg::history::concurrent_rewrite(path));
}

}  // namespace relevo::events
