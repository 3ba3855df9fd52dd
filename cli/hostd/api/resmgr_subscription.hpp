// Follows the state of the local resource manager, but only while a client of relevo-hostd needs it.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/io/unix_socket.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::hostd::api {

/// A subscription to the resource manager's snapshots. It reconnects automatically, and ends unless it is renewed.
class ResmgrSubscription {
 public:
  /// `on_change` is called after each snapshot, and when the connection ends.
  /// If `acl_user` is not empty, the snapshots contain only what that user may read.
  ResmgrSubscription(io::Loop& loop, std::string socket, std::string acl_user, std::function<void()> on_change);

  /// Subscribes now if necessary, and keeps the subscription for five more seconds.
  void renew();
  /// Returns the latest snapshot. It is null without a subscription, and while the cluster is not running on this host.
  [[nodiscard]] std::shared_ptr<const resmgr::Snapshot> latest() const { return latest_; }
  /// Returns whether the connection is open but the first snapshot has not arrived yet.
  [[nodiscard]] bool awaits_first_snapshot() const { return connection_ && !latest_; }
  /// Returns whether this node will stop a resource as soon as `on_change` returns. The resource can be the virtual IP
  /// through which browsers are connected, so they must be notified before then.
  [[nodiscard]] bool is_about_to_stop() const { return is_about_to_stop_; }

 private:
  void connect();
  void connect_later();
  void disconnect();
  void on_frame(const io::Frame& frame);

  io::Loop& loop_;
  std::string socket_, acl_user_;
  std::function<void()> on_change_;
  std::unique_ptr<io::Connection> connection_;
  io::Timer retry_, expiry_;
  std::shared_ptr<const resmgr::Snapshot> latest_;
  bool is_about_to_stop_ = false;
};

}  // namespace relevo::cli::hostd::api
