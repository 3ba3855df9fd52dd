// Holds the requests of local clients until their ACLs can be checked. Requests of root never wait here.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <utility>

#include "common/io/loop.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/daemon/callers.hpp"

namespace relevo::resmgr {

/// A request as it has arrived.
struct ReceivedRequest {
  controller::ConnectionId connection;
  std::uint64_t number = 0;
  Sender sender;
  std::shared_ptr<const nlohmann::json> body;
  Instant deadline;  ///< for waiting and for retries
};

/// Releases each request together with its caller. Requests of one user on one connection keep their order.
class RequestQueue {
 public:
  /// Serves a request, or sends the error in `caller`. Returns false if the request must wait.
  using Serve = std::function<bool(const ReceivedRequest& request, const Result<Caller>& caller)>;

  RequestQueue(io::Loop& loop, const controller::Controller& controller, Callers& callers, Serve serve);

  /// Serves the request at once if possible.
  void add(controller::ConnectionId connection, uid_t uid, nlohmann::json body);
  /// Queues a change again if `reply` shows that the CIB has changed after the ACL check. Returns whether it did.
  [[nodiscard]] bool retry_after_conflict(const controller::Reply& reply);
  /// Drops the requests of a closed connection.
  void forget(controller::ConnectionId connection);

 private:
  struct CheckedChange {
    ReceivedRequest request;
    cib::Version version;
  };

  [[nodiscard]] bool has_waiting(const ReceivedRequest& request) const;
  void serve_or_wait(ReceivedRequest request);
  void wait(ReceivedRequest request);
  bool try_serve(const ReceivedRequest& request);

  io::Loop& loop_;
  const controller::Controller& controller_;
  Callers& callers_;
  Serve serve_;
  std::list<ReceivedRequest> waiting_;
  std::map<std::pair<controller::ConnectionId, std::uint64_t>, CheckedChange> unanswered_changes_;
  Instant next_restricted_;  ///< the earliest time for the next request of a restricted user
  io::Timer timer_;
};

}  // namespace relevo::resmgr
