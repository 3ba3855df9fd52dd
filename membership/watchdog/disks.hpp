// Schedules the accesses to the shared disks, and interprets the local node's mailboxes.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// Each disk is independent, so one that hangs does not delay the others.
class Disks {
 public:
  /// Replaces the disks if they differ. A fence request that the first read finds belongs to an earlier boot, unless
  /// the watchdog is already `armed`.
  void configure(const std::vector<std::string>& paths, const std::string& slot_name, bool armed);
  /// Reads each disk as soon as it is free.
  void request_reads();
  /// Writes a fence request to each disk. `write` has the message, the target and its slot.
  void request_writes(const DiskJob& write);
  /// Drops the writes for `target` that have not begun, and the results of the others.
  void forget_writes(NodeId target);
  /// Starts the jobs that are due. With `may_clear`, it removes old messages from the local mailboxes.
  void advance(bool may_clear, bool keeps_fence_requests, Instant now, Output& out);
  /// Returns what to do if the job found a new fence request for the local node.
  [[nodiscard]] std::optional<SelfFence> on_done(const DiskDone& done, Instant now, Output& out);

  [[nodiscard]] std::size_t count() const { return disks_.size(); }
  [[nodiscard]] std::size_t required() const { return disks_.empty() ? 0 : sbd::required_devices(disks_.size()); }
  [[nodiscard]] std::size_t usable() const;
  /// Returns why a disk is unusable, or an empty message.
  [[nodiscard]] UserMessage problem() const;
  /// Returns the longest timeouts in the headers that have been read.
  [[nodiscard]] std::optional<sbd::Timeouts> timeouts() const;
  /// Returns whether a write is under way that could overwrite a new fence request.
  [[nodiscard]] bool is_clearing() const;
  /// Returns a time at which no fence request for the local node had reached the required number of disks.
  [[nodiscard]] Instant proof() const;

  /// The progress of request_writes().
  struct Writes {
    std::size_t succeeded = 0, failed = 0;
    std::optional<Instant> completed{};  ///< when the required number had succeeded
  };
  [[nodiscard]] Writes writes(NodeId target) const;

 private:
  struct Disk {
    std::string path;
    bool obeys_requests = false;  ///< a fence request in the mailbox is meant for this boot
    bool read_wanted = true;
    std::map<NodeId, DiskJob> queued_writes{};
    std::optional<DiskJob> job{};
    Instant job_started = long_ago;
    Instant clear_at = long_ago;  ///< the start of the last read that found no fence request
    sbd::Mailbox mailbox{};
    std::optional<sbd::Timeouts> timeouts{};
    UserMessage problem{};
  };
  static void set_problem(Disk& disk, const UserMessage& problem, Output& out);
  static std::optional<SelfFence> on_mailbox(Disk& disk, const sbd::Mailbox& mailbox, Output& out);
  void count_write(NodeId target, bool succeeded, Instant now);

  std::vector<Disk> disks_;
  std::string slot_name_;
  std::map<NodeId, Writes> writes_;
  std::uint64_t last_job_ = 0;
};

}  // namespace relevo::watchdog
