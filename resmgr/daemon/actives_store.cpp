// One write to the state directory runs at a time. The changes that arrive meanwhile form the next one.
#include "resmgr/daemon/actives_store.hpp"

#include <algorithm>
#include <utility>

#include "common/log/log.hpp"

namespace relevo::resmgr {

ActivesStore::ActivesStore(io::Loop& loop, std::string path, std::string spare_path, std::function<void()> on_written)
    : spare_path_(std::move(spare_path)),
      on_written_(std::move(on_written)),
      spare_(spare_path_),
      stored_(std::make_shared<ActivesJournal>(std::move(path))),
      merge_timer_(loop),
      writer_(loop.context(), io::Worker::AtEnd::wait) {}

ActivesStore::~ActivesStore() {
  if (is_current_) return;
  is_merge_due_ = true;
  // The writer is the first member to be destroyed, and it finishes this job.
  writer_.add(
      [this, write = take_write()] {
        if (write().status) spare_.remove_files();
      },
      [] {});
}

void ActivesStore::save(const std::string& node, const controller::ActiveChanges& changes) {
  node_ = node;
  is_current_ = false;
  for (const auto& [resource, operation] : changes) {
    if (operation && !std::ranges::binary_search(resources(), resource)) added_in_unsent_.insert(resource);
    unsent_.insert_or_assign(resource, operation);
  }
  if (auto saved = spare_.save(node, changes); !saved) {
    // Rule P6 in docs/internals/safety.md: the next process must not take an outdated list for a complete one.
    // An empty file needs no space, and that process rejects it as damaged.
    create_empty_file(spare_path_);
    log::write(Level::error, saved.error().reason);
  }
  start_write();
}

bool ActivesStore::is_being_added(const std::string& resource) const {
  return added_in_unsent_.contains(resource) || added_in_write_.contains(resource);
}

std::function<ActivesStore::Written()> ActivesStore::take_write() {
  return [journal = stored_, node = node_, changes = std::exchange(unsent_, {}),
          merges = std::exchange(is_merge_due_, false), adds = !added_in_write_.empty()] {
    auto status = changes.empty() ? Status() : journal->save(node, changes);
    if (status && merges) status = journal->merge();
    // Only a start waits for the write. An entry that outlasts its stop just causes a probe.
    if (status && adds) status = journal->sync();
    return Written{std::move(status), journal->needs_merge()};
  };
}

void ActivesStore::start_write() {
  if (is_writing_ || (unsent_.empty() && !is_merge_due_)) return;
  is_writing_ = true;
  added_in_write_ = std::exchange(added_in_unsent_, {});
  const auto written = std::make_shared<Written>();
  writer_.add([written, write = take_write()] { *written = write(); }, [this, written] { on_write_done(*written); });
}

void ActivesStore::on_write_done(const Written& written) {
  constexpr auto merge_delay = std::chrono::milliseconds(500);
  is_writing_ = false;
  // After a failure the starts go ahead too. The copy in /run stays, so a full disk keeps no service down.
  added_in_write_.clear();
  has_failed_ = !written.status;
  if (!written.status) {
    log::write(Level::error, written.status.error().reason);
  } else if (!written.needs_merge && unsent_.empty()) {
    is_current_ = true;
    spare_.remove_files();
  } else if (written.needs_merge && !std::exchange(is_merge_scheduled_, true)) {
    merge_timer_.after(merge_delay, [this] {
      is_merge_scheduled_ = false;
      is_merge_due_ = true;
      start_write();
    });
  }
  start_write();
  on_written_();
}

}  // namespace relevo::resmgr
