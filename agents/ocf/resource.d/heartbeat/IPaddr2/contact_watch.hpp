// Follows the quorum reports of the membership daemon. The daemons' client needs an event loop, which would slow down
// every start of the agent.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/cut_off_rule.hpp"
#include "common/io/fd.hpp"
#include "common/io/heartbeat_timeout.hpp"

namespace relevo::agents::ipaddr2 {

/// A connection that is made again after it has ended. A daemon that hangs counts as gone. No call blocks.
class ContactWatch {
 public:
  using Time = std::chrono::steady_clock::time_point;

  explicit ContactWatch(std::string socket_path) : socket_path_(std::move(socket_path)) {}

  /// Returns the next report, or nothing if all reports have been read.
  [[nodiscard]] std::optional<ClusterContact> next_report(Time now);
  /// Returns the descriptor to wait for, or -1 while there is no connection.
  [[nodiscard]] int descriptor() const { return socket_.get(); }
  /// Returns when the next attempt to connect, or the next check of the heartbeats, is due.
  [[nodiscard]] std::optional<Time> next_deadline() const;

 private:
  [[nodiscard]] std::optional<ClusterContact> connect(Time now);
  [[nodiscard]] std::optional<ClusterContact> take_report(Time now);
  void on_pong(BytesView payload, Time now);
  [[nodiscard]] bool is_daemon_hung(Time now);

  std::string socket_path_;
  io::Fd socket_;
  Bytes received_;
  bool has_report_ = false;  ///< on this connection
  bool is_refused_ = false;  ///< the daemon is alive, but has too many clients
  Time next_attempt_;
  std::optional<io::HeartbeatTimeout> silence_;  ///< from the first heartbeat on
  Duration silence_limit_{};
  Time next_check_;
};

}  // namespace relevo::agents::ipaddr2
