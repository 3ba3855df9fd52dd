// The local socket of relevo-resmgrd: frames in, requests out; answers and events back. It decides nothing.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "common/io/loop.hpp"
#include "common/io/unix_socket.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

class Clients {
 public:
  using OnInput = std::function<void(controller::Input)>;
  using TakeSnapshot = std::function<controller::Snapshot()>;

  Clients(io::Loop& loop, OnInput on_input, TakeSnapshot take_snapshot);
  /// Errors: another daemon listens there, or the folder is not usable.
  Status listen(const std::string& path);
  void answer(controller::Reply reply);
  /// A fresh snapshot to each of them; to one that has not read the last yet, when it has.
  void push(const std::vector<controller::ConnectionId>& to);
  /// Who looks over an address that goes can only hear it before. Those who subscribed for that get a snapshot, and
  /// `go` follows as soon as each has told it on; a moment later in any case. False: there is nobody, and `go` is not
  /// called.
  [[nodiscard]] bool warn(std::function<void()> go);
  /// Sends what is queued and closes.
  void close();

 private:
  void accept(std::unique_ptr<io::Connection> connection);
  void take(controller::ConnectionId id, const io::Frame& frame);
  void push_late();
  /// Sends the current state. Returns the earliest time for the next event, which bounds the cost of subscribers.
  Instant send_event(const std::set<controller::ConnectionId>& to, bool asks);
  void has_told(controller::ConnectionId id);

  io::Loop& loop_;
  OnInput on_input_;
  TakeSnapshot take_snapshot_;
  std::unique_ptr<io::UnixServer> server_;
  std::map<controller::ConnectionId, std::unique_ptr<io::Connection>> connections_;
  std::set<controller::ConnectionId> late_, watchful_, asked_;
  using SharedText = std::shared_ptr<const std::string>;
  /// The last CIB of each subscriber that receives differences; null before its first event.
  std::map<controller::ConnectionId, SharedText> sent_cibs_;
  std::map<controller::ConnectionId, std::size_t> open_requests_;
  Instant next_push_, next_warning_;
  std::function<void()> go_;
  io::Timer late_timer_, patience_;
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::resmgr
