// The local socket of relevo-resmgrd: frames in, requests out; answers and events back. It enforces the ACLs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_socket.hpp"
#include "resmgr/daemon/request_queue.hpp"
#include "resmgr/daemon/temporary_settings.hpp"

namespace relevo::resmgr {

class Clients {
 public:
  using OnInput = std::function<void(controller::Input)>;

  Clients(io::Loop& loop, const io::Root& root, const controller::Controller& controller,
          TemporarySettings& temporary_settings, OnInput on_input);
  /// Errors: another daemon listens there, or the folder is not usable.
  Status listen(const std::string& path);
  /// Receives a request, and a function that takes the members of the reply.
  using Query = std::function<void(const nlohmann::json&, const std::function<void(nlohmann::json)>&)>;
  /// Adds a read-only request. Its reply is not filtered, so an ACL user needs read access to the whole CIB.
  void add_query(const std::string& op, Query query) { queries_[op] = std::move(query); }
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
  bool serve(const ReceivedRequest& request, const Result<Caller>& caller);
  void serve_history(const ReceivedRequest& request, const Caller& caller);
  Status forward(const ReceivedRequest& request, const Caller& caller);
  /// Returns the process at the other end of a connection, or 0 if it is unknown.
  [[nodiscard]] pid_t process_of(controller::ConnectionId id) const;
  void send_reply(controller::ConnectionId id, std::uint64_t number, nlohmann::json members);
  void disconnect(controller::ConnectionId id);
  void push_late();
  /// Sends the current state. Returns the earliest time for the next event, which bounds the cost of subscribers.
  Instant send_event(const std::set<controller::ConnectionId>& to, bool asks);
  void send_snapshot(const std::vector<controller::ConnectionId>& to, Result<controller::Snapshot> snapshot, bool asks);
  void has_told(controller::ConnectionId id);

  io::Loop& loop_;
  OnInput on_input_;
  std::map<std::string, Query> queries_;
  const controller::Controller& controller_;
  TemporarySettings& temporary_settings_;
  std::string history_path_;
  bool is_reading_history_ = false;
  Callers callers_;
  RequestQueue requests_;
  std::map<controller::ConnectionId, Sender> subscribers_;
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
