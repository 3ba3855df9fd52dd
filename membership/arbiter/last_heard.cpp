// Both ends of the question when the arbiter last heard a node. The answer is a sign of life of that node.
#include <algorithm>

#include "membership/arbiter/client.hpp"
#include "membership/arbiter/server.hpp"

namespace relevo::arbiter {
namespace {

/// An answer that takes this much longer than the fastest one shows that the arbiter was not running for a while.
constexpr Duration late_answer = 100ms;
/// The time until the next question, with room for delays.
constexpr Duration question_allowance = 150ms;

}  // namespace

void Server::answer_last_heard(ConnectionId id, const Cluster& cluster, const AskLastHeard& question, Instant now,
                               ServerOutput& out) const {
  const auto node = cluster.nodes.find(question.node);
  if (node == cluster.nodes.end()) return;
  const auto& its = connections_.at(node->second);
  out.frames.push_back({id, encode(LastHeard{question, now - its.heard, its.heard - its.proven_at})});
}

ClientOutput Client::ask_last_heard(NodeId node, Instant now) const {
  ClientOutput out;
  // An older arbiter would close the connection.
  if (state_ == State::up && version_ >= last_heard_protocol) send(AskLastHeard{node, now}, out);
  return out;
}

void Client::on_last_heard(const LastHeard& answer, Instant now, ClientOutput& out) {
  const auto asked = answer.question.asked;
  if (asked < Instant{} || asked > now) return;
  const auto round_trip = now - asked;
  fastest_answer_ = std::min(fastest_answer_.value_or(round_trip), round_trip);
  if (round_trip > *fastest_answer_ * 2 + late_answer) {
    if (asked > stalled_until_) stalled_from_ = asked;
    stalled_until_ = now;
  }
  // The arbiter answered after the question was sent, so the node was heard at this time or later.
  auto heard = asked - answer.age;
  // A stalled arbiter reads old messages late. Their sender may have been fenced in the meantime.
  if (heard > stalled_from_ && heard <= stalled_until_) heard = stalled_from_;
  // The start of the connection must not be dated too early, or the series could seem to include a reboot.
  const auto connected = now - answer.age - answer.connected_for;
  out.sign = {answer.question.node, SignOfLife::Source::arbiter, now - heard, std::max(heard - connected, Duration{}),
              ping_interval() + question_allowance + *fastest_answer_ * 2};
}

}  // namespace relevo::arbiter
