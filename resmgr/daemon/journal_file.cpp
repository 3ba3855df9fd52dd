// Turns successive configurations into history entries, and applies the retention limits to the history file.
#include "resmgr/daemon/journal_file.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/journal/file/file.hpp"
#include "resmgr/journal/shared.hpp"

namespace relevo::resmgr {
namespace {

/// Trimming reads the whole file. It is first tried at 4 MiB, and then after each further 512 KiB.
constexpr std::size_t looked_at_from = 4U << 20, between_looks = 512U << 10;

}  // namespace

JournalFile::JournalFile(std::string path) : path_(std::move(path)), next_look_(looked_at_from) {}

void JournalFile::changed_to(std::string cib, WallTime at, bool is_single_change) {
  const auto before = std::exchange(last_, std::move(cib));
  if (before.empty() || before == last_) return;
  const auto old_document = cib::Document::parse(before), new_document = cib::Document::parse(last_);
  if (!old_document || !new_document) return;
  auto entry = journal::change_entry(*old_document, *new_document, is_single_change);
  entry.at = at;
  if (entry.from_version != entry.version || entry.digest_before != entry.digest_after) add(entry);
}

void JournalFile::add(const journal::Entry& entry) {
  const auto size = journal::add_line(path_, entry);
  if (size < next_look_) return;
  (void)journal::rewrite(path_, 0, [&](const std::string& text) {
    auto kept = std::string(journal::kept_part(text, entry.at));
    next_look_ = std::max(kept.size() + between_looks, looked_at_from);
    return kept;
  });
}

}  // namespace relevo::resmgr
