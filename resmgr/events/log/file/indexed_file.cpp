// Detects how the history file has changed, and updates its index.
#include "resmgr/events/log/file/indexed_file.hpp"

#include <algorithm>

#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/file/file_view.hpp"
#include "resmgr/events/log/merge.hpp"

namespace relevo::events {
namespace {

/// If this many bytes before the former end are the same, lines were only appended.
constexpr std::size_t compared_ending_size = 1024;

HourIndex::Reader reader_of(const FileView& view) {
  return [&view](std::size_t begin, std::size_t end) { return view.read(begin, end); };
}

}  // namespace

void IndexedFile::index(const FileView& view, std::size_t unchanged) {
  index_.update(reader_of(view), unchanged, view.size());
  indexed_ = view.status();
  ending_ = view.read(view.size() - std::min(view.size(), compared_ending_size), view.size());
}

HourIndex::Reader IndexedFile::refresh(const FileView& view) {
  const auto& now = view.status();
  const auto size = static_cast<std::size_t>(indexed_.st_size);
  const bool is_same_file = now.st_ino == indexed_.st_ino && view.read(size - ending_.size(), size) == ending_;
  const bool has_same_time =
      now.st_mtim.tv_sec == indexed_.st_mtim.tv_sec && now.st_mtim.tv_nsec == indexed_.st_mtim.tv_nsec;
  // The view may have ended inside a line that was being appended.
  if (is_same_file && view.size() > size && ending_.ends_with('\n'))
    index(view, size);
  else if (!is_same_file || view.size() != size || !has_same_time)
    index(view, 0);
  return reader_of(view);
}

LogSummary IndexedFile::summary(WallTime now, std::int64_t since) {
  const std::scoped_lock lock(mutex_);
  refresh(FileView(path_));
  return index_.summary(now, since);
}

LogDelta IndexedFile::delta_for(const LogSummary& theirs, std::size_t max_bytes, WallTime now) {
  const std::scoped_lock lock(mutex_);
  const FileView view(path_);
  return index_.delta_for(refresh(view), theirs, max_bytes, now);
}

Result<bool> IndexedFile::merge(const std::vector<std::string>& texts) {
  const std::scoped_lock lock(mutex_);
  const FileView before(path_);
  refresh(before);
  auto offset = before.size();
  for (const auto& theirs : texts) offset = std::min(offset, index_.merge_offset(theirs));
  bool has_changed = false;
  const auto done = rewrite(path_, offset, [&](const std::string& own) {
    // After a trim by the resource manager, the offset belongs to another file. The next round merges again.
    if (FileView(path_).status().st_ino != before.status().st_ino) return own;
    auto text = own;
    for (const auto& theirs : texts) text = events::merge(text, theirs);
    has_changed = text != own;
    return text;
  });
  if (!done) return pass(done.error());
  if (const FileView after(path_); has_changed && after.status().st_ino == before.status().st_ino) index(after, offset);
  return has_changed;
}

}  // namespace relevo::events
