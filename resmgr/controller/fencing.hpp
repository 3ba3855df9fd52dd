// Carries out the pending fences. The oldest member that is not the target does it, whether or not it is the DC,
// because the DC may be the target.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/failure_grace.hpp"
#include "resmgr/controller/fence_job.hpp"

namespace relevo::controller {

class Fencing {
 public:
  /// Sets the local identity. The instance number is part of each call's key, so results match the right process.
  void set_self(const groups::Member& self, std::uint64_t instance) { self_ = self, instance_ = instance; }
  /// How long a partition that has regained quorum waits before it continues an interrupted fence.
  void set_grace(Duration grace) { grace_ = grace; }
  void on_quorum(Instant now) { resume_at_ = now + grace_; }

  /// Returns what is due in this step: calls of fence agents, and outcomes.
  [[nodiscard]] std::vector<Message> perform(const Replica& replica, Instant now, WallTime wall);
  /// A call was ordered, so its node runs it.
  void on_request(const OpRequest& request);
  void on_result(const OpResult& result, Instant now);
  void on_departure(const std::string& node, Instant now);
  /// After a sync: what was sent but not ordered before it is lost.
  void send_again();
  /// Returns whether this node carries out a fence for which a device has been called.
  [[nodiscard]] bool has_called_device(const Replica& replica) const;
  void clear() { tasks_.clear(); }
  /// The first deadline after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

 private:
  struct Task {
    FenceJob job;
    bool reported = false;   ///< its outcome was sent
    bool suspended = false;  ///< the partition has no quorum
  };
  [[nodiscard]] bool is_mine(const Replica& replica, const FenceEntry& entry) const;
  Task& begin(const Replica& replica, const FenceEntry& entry, Instant now, WallTime wall);
  void advance(Task& task, const FenceEntry& entry, Instant now, WallTime wall, std::vector<Message>& messages) const;

  groups::Member self_;
  std::uint64_t instance_ = 0;
  Duration grace_ = default_failure_grace;
  Instant resume_at_;                    ///< an interrupted fence makes no fencing call before this
  std::map<std::uint64_t, Task> tasks_;  ///< by the entry's number
};

}  // namespace relevo::controller
