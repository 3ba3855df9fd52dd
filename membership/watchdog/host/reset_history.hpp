// Records self-resets before they happen, so that the next boot can report them.
#pragma once

#include <future>
#include <string>
#include <vector>
#include "common/io/loop.hpp"
#include "membership/watchdog/records.hpp"

namespace relevo::watchdog {

/// The file is written on the loop's disk thread, because a hung disk must not delay a feed or a reset.
class ResetHistory {
 public:
  ResetHistory(io::Loop& loop, std::string path, std::string boot_id);

  /// Sets `last_reset` and `recent_resets`.
  void describe(State& state) const;
  /// Records that this boot will end in a self-reset. An empty reason removes the record.
  void expect(const UserMessage& reason);
  [[nodiscard]] bool is_expected() const { return !expected_.empty(); }
  /// Blocks until the record is on disk, but at most for `limit`.
  void wait_until_saved(Duration limit) const;

 private:
  void save();

  io::Loop& loop_;
  std::string path_, boot_id_;
  WallTime started_;
  std::vector<ResetRecord> earlier_;
  UserMessage expected_;
  std::future<void> saved_;
};

}  // namespace relevo::watchdog
