// The steps and timeouts of a sync round, and the ways in which this member drops out of the cluster.
#include "resmgr/controller/node/synchronizer.hpp"

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"

namespace relevo::controller {

void Synchronizer::begin_round(const std::vector<groups::Member>& members, Replica& replica, Instant now) {
  if (is_synced_) current_members_ = {replica.seniority().begin(), replica.seniority().end()};
  is_synced_ = false;
  replica.begin_sync();
  has_sent_image_ = false;
  unheard_since_.reset();
  round_.restart(members, now);
}

bool Synchronizer::on_hello(const groups::Member& from, Hello hello, const std::vector<groups::Member>& members,
                            Replica& replica, Turn& turn) {
  if (round_.hear(from, hello)) return false;
  // The sender had been removed from the round. All members, including the sender, restart the round at this message.
  turn.say(Level::notice, msg::event::node_responsive(replica.name_of(from.node)));
  begin_round(members, replica, turn.now);
  round_.take(from, std::move(hello));
  return true;
}

bool Synchronizer::on_give_up(const GiveUp& message, const groups::Member& me, Replica& replica, Turn& turn) {
  round_.give_up(message);
  if (!round_.is_active()) return false;
  for (const auto& member : message.mute)
    if (round_.is_mute(member))
      turn.say(Level::warning, member == me ? msg::event::own_node_unresponsive()
                                            : msg::event::node_unresponsive(replica.name_of(member.node)));
  round_.wait_again(turn.now);
  if (!round_.is_mute(me)) {
    continue_round(me, replica, turn);
    return false;
  }
  // This member was only slow. Its next Hello makes all members restart the round.
  if (!passed_over_since_) passed_over_since_ = turn.now;
  return true;
}

void Synchronizer::on_departure(const groups::Departure& departure, Replica& replica) {
  const auto& member = departure.member;
  round_.depart(member);
  // The round may restart with members that have not seen this departure, so only the Image can bring it to all of
  // them.
  if (current_members_.erase(member) > 0 && departure.reason == groups::Reason::leave)
    replica.accept_departure_during_sync(member);
}

void Synchronizer::check_releases(const groups::Member& me, Replica& replica, Turn& turn) {
  const auto older = round_.older_members();
  bool has_current_cluster = false, may_refuse = true;
  for (const auto& [member, hello] : round_.hellos()) {
    const auto& details = hello.details;
    if (details.level < oldest_level) {
      older_nodes_[member.node] = hello.name;
      // A cluster that is running on the older release must keep its resources.
      may_refuse = may_refuse && !details.established;
      continue;
    }
    older_nodes_.erase(member.node);
    has_current_cluster = has_current_cluster || details.established;
    // The previous release accepts an older member, and would drop out at the refusal too.
    may_refuse = may_refuse && details.level > oldest_level;
  }
  std::erase_if(older_nodes_, [&](const auto& entry) { return !replica.names().contains(entry.first); });
  if (older_nodes_.empty()) return;
  // This member stays out even after the older node has left. It has not seen how that node left, and would fence it in
  // the middle of its upgrade.
  if (!has_current_cluster || (!older.empty() && !may_refuse))
    return exclude(msg::controller::member_too_old(older_nodes_.begin()->second), replica, turn);
  // One outdated node must not stop the resources of a running cluster.
  for (const auto& member : older) {
    turn.say(Level::warning, msg::event::older_node_refused(older_nodes_.at(member.node)));
    round_.leave_out(member);
  }
  older_nodes_.clear();
  if (!older.empty() && round_.chosen() == me) turn.send(RefuseOlderMembers{});
}

void Synchronizer::continue_round(const groups::Member& me, Replica& replica, Turn& turn) {
  if (round_.is_complete() && !round_.is_mute(me)) check_releases(me, replica, turn);
  if (!awaits_image_from(me, me) || std::exchange(has_sent_image_, true)) return;
  turn.send(replica.image());
}

bool Synchronizer::awaits_image_from(const groups::Member& from, const groups::Member& me) const {
  return round_.is_active() && round_.is_complete() && !round_.is_mute(me) && round_.chosen() == from;
}

void Synchronizer::defer(const groups::Member& from, Message message) {
  current_members_.erase(from);
  if (round_.is_active()) round_.keep(from, std::move(message));
}

bool Synchronizer::request_resync(Turn& turn) {
  if (!std::exchange(needs_resync_, false)) return false;
  ++undelivered_resyncs_;
  ++recent_resyncs_;
  last_resync_ = turn.now;
  passed_over_since_.reset();
  turn.send(Resync{});
  return true;
}

void Synchronizer::on_own_resync() {
  // The check for diverging states sends Resync too.
  if (undelivered_resyncs_ > 0) --undelivered_resyncs_;
}

void Synchronizer::finish_round(Turn& turn) {
  // The Image has this node's history from a Hello that may be older than its local stop.
  (void)request_resync(turn);
  round_.end();
  current_members_.clear();
  is_synced_ = was_synced_ = true;
  offline_reason_ = {};
  exclusion_reason_ = {};
  passed_over_since_.reset();
}

void Synchronizer::proceed_if_overdue(const groups::Member& me, const Replica& replica, Turn& turn) {
  // A node in the ring whose resource manager is not in sync may have a newer CIB, so the partition may not act yet.
  const auto missing = is_dc(me, replica) ? replica.unheard() : std::vector<NodeId>{};
  if (missing.empty()) return unheard_since_.reset();
  if (!unheard_since_) {
    unheard_since_ = turn.now;
    turn.say(Level::notice, msg::event::waiting_for_resource_manager(replica.name_of(missing.front())));
  }
  if (turn.now < *unheard_since_ + replica.process_grace()) return;
  unheard_since_ = turn.now;
  turn.send(Proceed{replica.ring().ring});
}

void Synchronizer::exclude_if_overdue(bool has_to_stop, Replica& replica, Turn& turn) {
  if (was_fenced_ || !passed_over_since_ || turn.now <= *passed_over_since_ + exclusion_limit_) return;
  passed_over_since_.reset();
  exclude(msg::controller::synchronized_without_node(), replica, turn);
  // Members that stay slow must not restart the round forever. A second request only reports further stops.
  if (turn.now > last_resync_ + std::chrono::minutes(1)) recent_resyncs_ = 0;
  needs_resync_ = recent_resyncs_ < (has_to_stop ? 2 : 1);
}

void Synchronizer::give_up_if_overdue(const groups::Member& me, Turn& turn) {
  const auto deadline = next_deadline(me);
  if (!deadline || turn.now < *deadline) return;
  round_.wait_again(turn.now);
  auto slow = round_.laggards();
  std::erase(slow, me);
  if (!slow.empty()) turn.send(GiveUp{round_.members(), std::move(slow)});
}

std::optional<Instant> Synchronizer::next_deadline(const groups::Member& me) const {
  if (!round_.is_active() || round_.is_mute(me)) return std::nullopt;
  return round_.waiting_since() + hello_timeout_;
}

void Synchronizer::on_membership_lost(UserMessage why) {
  offline_reason_ = std::move(why);
  is_synced_ = was_synced_ = false;
  round_ = {};
  undelivered_resyncs_ = 0;
  current_members_.clear();
}

void Synchronizer::exclude(UserMessage why, Replica& replica, Turn& turn) {
  if (why != exclusion_reason_) turn.say(Level::error, msg::event::excluded(why));
  drop_out(std::move(why), replica);
}

void Synchronizer::on_own_fence(Replica& replica) {
  was_fenced_ = true;
  undelivered_resyncs_ = 0;  // this process ignores all further messages
  drop_out(msg::controller::this_node_fenced(), replica);
}

void Synchronizer::drop_out(UserMessage why, Replica& replica) {
  is_synced_ = needs_resync_ = false;
  replica.begin_sync();
  replica.on_left_behind();
  round_.end();
  current_members_.clear();
  exclusion_reason_ = std::move(why);
  offline_reason_ = exclusion_reason_;
}

}  // namespace relevo::controller
