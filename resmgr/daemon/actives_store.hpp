// Saves the list of resources that may be active on this node, without waiting for the disk.
//
// Each change goes to a copy in /run at once, which is what the next process reads after a crash. A thread writes it to
// the state directory. The copy in /run is removed whenever the state directory has caught up.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "common/io/worker.hpp"
#include "resmgr/daemon/actives_journal.hpp"

namespace relevo::resmgr {

/// Logs the errors of both copies.
class ActivesStore {
 public:
  /// The loop calls `on_written` after each write to `path`, also if that has failed.
  ActivesStore(io::Loop& loop, std::string path, std::string spare_path, std::function<void()> on_written);
  /// Waits until the state directory has the whole list.
  ~ActivesStore();
  ActivesStore(const ActivesStore&) = delete;
  ActivesStore& operator=(const ActivesStore&) = delete;

  /// Saves the changes, so that they survive a crash of this process. Never waits for the state directory.
  void save(const std::string& node, const controller::ActiveChanges& changes);
  /// Returns whether the write that adds the resource to the list in the state directory is unfinished.
  [[nodiscard]] bool is_being_added(const std::string& resource) const;
  /// Returns whether the state directory has the resource. Unlike a start, a migration also waits after a failed write.
  [[nodiscard]] bool is_stored(const std::string& resource) const { return !has_failed_ && !is_being_added(resource); }
  /// Returns the IDs of the resources, sorted.
  [[nodiscard]] const std::vector<std::string>& resources() const { return spare_.resources(); }

 private:
  struct Written {
    Status status;
    bool needs_merge = false;
  };
  [[nodiscard]] std::function<Written()> take_write();
  void start_write();
  void on_write_done(const Written& written);

  std::string spare_path_, node_;
  std::function<void()> on_written_;
  ActivesJournal spare_;
  std::shared_ptr<ActivesJournal> stored_;  ///< only the writer's thread uses it
  controller::ActiveChanges unsent_;
  std::set<std::string> added_in_unsent_, added_in_write_;
  bool is_writing_ = false, is_merge_scheduled_ = false, is_merge_due_ = false;
  bool has_failed_ = false;  ///< the last write has failed
  bool is_current_ = true;   ///< the main file in the state directory has every change
  io::Timer merge_timer_;
  io::Worker writer_;  ///< a thread of its own, so that a start does not wait behind the write of a large CIB
};

}  // namespace relevo::resmgr
