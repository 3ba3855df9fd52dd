// The daemon's line to the resource manager of this host: what it tells by itself, and requests that nobody waits for
// standing still. Comes back by itself.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "common/base/result.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd::page {

class ClusterLink {
 public:
  using Done = std::function<void(Result<nlohmann::json>)>;

  /// `on_change` is called after each event, and when the resource manager comes or goes.
  ClusterLink(io::Loop& loop, std::string socket, std::function<void()> on_change);
  ~ClusterLink();
  ClusterLink(const ClusterLink&) = delete;
  ClusterLink& operator=(const ClusterLink&) = delete;

  /// The last event as it came, resmgr::Snapshot in JSON. Null while the cluster does not run on this host.
  [[nodiscard]] std::shared_ptr<const std::string> latest() const { return latest_; }
  /// Does not wait for its next try: who comes right after a start is not told that nothing runs.
  void look_for_it() {
    if (!connection_) connect();
  }
  /// It is there, and has not told anything yet.
  [[nodiscard]] bool is_greeting() const { return connection_ && !latest_; }
  /// This host stops something as soon as `on_change` has returned: who looks over its address must have heard it by
  /// then.
  [[nodiscard]] bool is_about_to_stop() const { return is_about_to_stop_; }
  /// As resmgr::Client::request. Errors: also not_connected; timeout, and then it may have been done.
  void request(nlohmann::json request, Duration limit, Done done);

 private:
  struct Waiting {
    Done done;
    io::Timer timer;
  };
  void connect();
  void take(const io::Frame& frame);
  void end(std::uint64_t id, Result<nlohmann::json> answer);
  void lose();

  io::Loop& loop_;
  std::string socket_;
  std::function<void()> on_change_;
  std::unique_ptr<io::Connection> connection_;
  io::Timer retry_;
  std::shared_ptr<const std::string> latest_;
  std::map<std::uint64_t, Waiting> waiting_;
  std::uint64_t last_id_ = 0;
  bool is_about_to_stop_ = false;
};

}  // namespace relevo::cli::hostd::page
