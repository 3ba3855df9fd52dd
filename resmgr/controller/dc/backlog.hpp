// Tracks how long each node may need for the operations that it has been sent.
#pragma once

#include <map>
#include <string>

#include "resmgr/controller/replica/messages.hpp"

namespace relevo::controller {

/// A node runs the operations of one resource in turn. A new DC, or one that has synced since, can send an operation
/// that has to wait for an earlier one. If that wait counted against the timeout of a stop, a healthy node would be
/// fenced. Every member tracks this, because any of them can become the DC.
///
/// A node repeats a recurring monitor without a request, so one may be running whenever an operation arrives.
class Backlog {
 public:
  /// Records an operation that the node will run.
  void on_request(const OpRequest& request, Instant now);
  /// Forgets the backlog of the resource if this is the result of its last request.
  void on_result(const OpResult& message);
  /// Keeps only the resources for which the node reports a pending operation.
  void on_hello(const Hello& hello, Instant now);
  /// Returns the time by which all operations of the resource on the node have ended or timed out.
  [[nodiscard]] Instant ends_at(const std::string& node, const std::string& resource) const;

 private:
  struct Queue {
    Instant ends_at;
    std::string last_transition_key;
  };
  template <typename Value>
  using ByNodeAndResource = std::map<std::string, std::map<std::string, Value>>;

  void note_monitor(const std::string& node, const executor::Operation& operation);

  ByNodeAndResource<Queue> queues_;
  ByNodeAndResource<Duration> monitor_timeouts_;  ///< the longest of the recurring monitors since the last stop
};

}  // namespace relevo::controller
