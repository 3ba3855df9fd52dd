// Runs one fencer::Job over the group: each call of a fence agent becomes an ordered request to the node that runs it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/replica.hpp"
#include "resmgr/fencer/fencer.hpp"

namespace relevo::controller {

/// The operation tells a device to power a node off, or to cut it off from its storage.
[[nodiscard]] bool is_fencing_call(const executor::Operation& operation);

class FenceJob {
 public:
  /// `key` becomes the transition key of every call.
  FenceJob(const Replica& replica, fencer::Order order, const std::string& key, std::uint64_t seed, Instant now);

  void on_time(Instant now) { queue(job_.on_time(now)); }
  /// A call was ordered, so its node runs it.
  void on_request(const OpRequest& request);
  void on_result(const OpResult& message, Instant now);
  void on_departure(const std::string& node, Instant now);
  /// Gives the fence up and restores the power that it has taken. Does nothing once a storage device has acted.
  void withdraw(Instant now) {
    if (job_.can_withdraw()) queue(job_.withdraw(now));
  }
  /// After a sync: calls that were sent but not ordered before it are lost.
  void send_again();
  /// Appends the calls that have not been sent yet.
  void send(std::vector<Message>& messages, WallTime wall);

  /// A fencing call is waiting to be sent.
  [[nodiscard]] bool is_about_to_fence() const;
  /// Some device has carried out a fencing call.
  [[nodiscard]] bool has_fenced() const { return has_fenced_; }
  /// Some device was called to fence, and failed.
  [[nodiscard]] bool has_failed_call() const { return has_failed_call_; }
  [[nodiscard]] const std::optional<fencer::Outcome>& outcome() const { return job_.outcome(); }
  [[nodiscard]] std::optional<Instant> next_deadline() const;

 private:
  struct QueuedCall {
    fencer::Call call;
    bool sent = false;
  };
  void queue(std::vector<fencer::Call> calls);

  std::string key_;
  fencer::Job job_;
  std::vector<QueuedCall> calls_;  ///< not ordered yet
  bool has_fenced_ = false, has_failed_call_ = false;
};

}  // namespace relevo::controller
