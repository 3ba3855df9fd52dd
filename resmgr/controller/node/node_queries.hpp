// Asks the resource manager of another node whether it is responding, for `crmadmin --status`.
//
// The replicated state cannot answer that. It shows a hung or dead node as online until the failure is detected, which
// takes as long as `token` says. DRBD's fence-peer handler relies on the difference.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// The queries of this node's clients. A query has no deadline: it fails when its target leaves the cluster.
class NodeQueries {
 public:
  /// Takes a client's request.
  void add(ConnectionId connection, std::uint64_t request, std::string target);
  /// Forgets the queries of a client that has disconnected.
  void client_gone(ConnectionId connection);
  /// Marks all queries as unsent, because a target may have been restarted.
  void resend_all();
  /// Sends the unsent queries, and fails those whose target is not a member.
  void advance(const NodeView& node, Turn& turn);
  /// Answers a query for this node.
  void on_query(const groups::Member& from, const NodeQuery& query, const NodeView& node, Turn& turn);
  /// Replies to the client whose query has been answered.
  void on_answer(const NodeAnswer& answer, const NodeView& node, Turn& turn);

 private:
  struct Query {
    ConnectionId connection;
    std::uint64_t request = 0;
    std::string target;
    bool is_sent = false;
  };
  void succeed(std::uint64_t number, Turn& turn);

  std::map<std::uint64_t, Query> queries_;
  std::uint64_t last_number_ = 0;
};

}  // namespace relevo::controller
