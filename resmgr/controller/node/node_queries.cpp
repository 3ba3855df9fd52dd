// Sends and answers the messages NodeQuery and NodeAnswer.
#include "resmgr/controller/node/node_queries.hpp"

#include <utility>

#include "common/message/codes/controller.hpp"

namespace relevo::controller {

void NodeQueries::add(ConnectionId connection, std::uint64_t request, std::string target) {
  queries_.emplace(++last_number_, Query{connection, request, std::move(target)});
}

void NodeQueries::client_gone(ConnectionId connection) {
  std::erase_if(queries_, [&](const auto& entry) { return entry.second.connection == connection; });
}

void NodeQueries::resend_all() {
  for (auto& [number, query] : queries_) query.is_sent = false;
}

void NodeQueries::advance(const NodeView& node, Turn& turn) {
  if (!node.sync.is_synced() && !node.has_lost_cluster()) return;
  for (auto at = queries_.begin(); at != queries_.end();) {
    auto& [number, query] = *at;
    const auto target = node.replica.node_of(query.target);
    if (!target || !node.replica.is_member(*target) || node.has_lost_cluster()) {
      turn.reply(query.connection, query.request,
                 Error{msg::controller::node_unreachable(query.target), ErrorKind::timeout});
      at = queries_.erase(at);
      continue;
    }
    if (!std::exchange(query.is_sent, true)) node.send(NodeQuery{*target, number}, turn, groups::Guarantee::safe);
    ++at;
  }
}

void NodeQueries::on_query(const groups::Member& from, const NodeQuery& query, const NodeView& node, Turn& turn) {
  if (query.target == node.id()) node.send(NodeAnswer{from, query.number}, turn);
}

void NodeQueries::on_answer(const NodeAnswer& answer, const NodeView& node, Turn& turn) {
  if (answer.sender_of_query == node.membership.me()) succeed(answer.number, turn);
}

void NodeQueries::succeed(std::uint64_t number, Turn& turn) {
  if (const auto query = queries_.extract(number))
    turn.reply(query.mapped().connection, query.mapped().request, Done{});
}

}  // namespace relevo::controller
