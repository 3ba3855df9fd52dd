// The connection from relevo-hostd to the local resource manager.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "common/base/result.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd::api {

/// Subscribes to the resource manager's snapshots and sends it asynchronous requests. Reconnects automatically.
class ResmgrConnection {
 public:
  using Done = std::function<void(Result<nlohmann::json>)>;

  /// `on_change` is called after each snapshot, including the first one of a connection, and after a disconnect.
  ResmgrConnection(io::Loop& loop, std::string socket, std::function<void()> on_change);
  ~ResmgrConnection();
  ResmgrConnection(const ResmgrConnection&) = delete;
  ResmgrConnection& operator=(const ResmgrConnection&) = delete;

  /// Returns the latest resmgr::Snapshot as unparsed JSON, or null while the cluster is not running on this host.
  [[nodiscard]] std::shared_ptr<const std::string> latest() const { return latest_; }
  /// Reconnects now instead of at the next retry, so that a request just after a cluster start sees the cluster.
  void reconnect_now() {
    if (!connection_) connect();
  }
  /// Returns whether the connection is open but the first snapshot has not arrived yet.
  [[nodiscard]] bool awaits_first_snapshot() const { return connection_ && !latest_; }
  /// Returns whether this node will stop a resource as soon as `on_change` returns. The resource can be the virtual IP
  /// through which browsers are connected, so they must be notified before then.
  [[nodiscard]] bool is_about_to_stop() const { return is_about_to_stop_; }
  /// The asynchronous form of resmgr::Client::request(). Additional errors: not_connected; timeout, after which the
  /// request may still have been executed.
  void request(nlohmann::json request, Duration limit, Done done);

 private:
  struct PendingRequest {
    Done done;
    io::Timer timer;
  };
  void connect();
  void on_frame(const io::Frame& frame);
  void complete(std::uint64_t id, Result<nlohmann::json> answer);
  void on_disconnect();

  io::Loop& loop_;
  std::string socket_;
  std::function<void()> on_change_;
  std::unique_ptr<io::Connection> connection_;
  io::Timer retry_;
  std::shared_ptr<const std::string> latest_;
  std::map<std::uint64_t, PendingRequest> pending_;
  std::uint64_t last_id_ = 0;
  bool is_about_to_stop_ = false;
};

}  // namespace relevo::cli::hostd::api
