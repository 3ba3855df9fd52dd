// Turns successive configurations into history entries, and applies the retention limits to the history file.
#include "resmgr/daemon/event_log_writer.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/merge.hpp"

namespace relevo::resmgr {
namespace {

/// Trimming reads the whole file. It is first tried at 4 MiB, and then after each further 512 KiB.
constexpr std::size_t first_trim_size = 4U << 20, trim_size_step = 512U << 10;

std::optional<events::ConfigurationSummary> summarize(const std::string& cib) {
  auto document = cib::Document::parse(cib);
  if (!document) return std::nullopt;
  return events::ConfigurationSummary(std::move(*document));
}

}  // namespace

EventLogWriter::EventLogWriter(std::string path) : path_(std::move(path)), next_trim_size_(first_trim_size) {}

std::optional<events::Entry> EventLogWriter::record_configuration(std::string cib, WallTime at, bool is_single_change) {
  const auto before = std::exchange(last_, std::move(cib));
  if (before.empty() || before == last_) return std::nullopt;
  const auto old_summary = last_summary_ ? std::move(last_summary_) : summarize(before);
  last_summary_ = summarize(last_);
  if (!old_summary || !last_summary_) return std::nullopt;
  auto entry = events::change_entry(*old_summary, *last_summary_, is_single_change);
  entry.at = at;
  if (entry.from_version == entry.version && entry.digest_before == entry.digest_after) return std::nullopt;
  add({&entry, 1});
  return entry;
}

void EventLogWriter::add(std::span<const events::Entry> entries) {
  const auto size = events::append_entries(path_, entries);
  const auto now = entries.back().at;
  if (size < next_trim_size_) return;
  // A rewrite holds two copies of the file, and the allocator keeps that memory. It runs only if it can remove entries.
  const auto expired = events::read_range(path_, 1, 0, now.seconds - events::kept_seconds);
  if (size <= events::max_log_size && expired && expired->text.empty()) {
    next_trim_size_ = size + trim_size_step;
    return;
  }
  (void)events::rewrite(path_, 0, [&](const std::string& text) {
    auto kept = std::string(events::apply_retention(text, now));
    next_trim_size_ = std::max(kept.size() + trim_size_step, first_trim_size);
    return kept;
  });
}

}  // namespace relevo::resmgr
