// Joins and leaves the process group, and follows the state of the connection to the membership daemon.
#include "resmgr/controller/node/membership_connection.hpp"

#include <algorithm>

#include "common/message/codes/controller.hpp"

namespace relevo::controller {
namespace {
/// Leases are renewed only after the join, and an address may have just 1 s of its lease left.
constexpr auto join_anyway_after = std::chrono::milliseconds(250);
}  // namespace

void MembershipConnection::start(std::string name, Instant now) {
  name_ = std::move(name);
  probe_wait_end_ = now + join_anyway_after;
}

bool MembershipConnection::on_connected(const Connected& input, const Replica& replica, Turn& turn) {
  configured_nodes_ = input.nodes.size();
  if (is_connected_ && client_ == input.client && self_ == input.local) {
    turn.say(Level::info, msg::controller::node_list_changed(configured_nodes_));
    return false;
  }
  is_connected_ = true;
  is_joined_ = has_sent_hello_ = is_outside_group_ = false;
  self_ = input.local;
  client_ = input.client;
  name_ = replica.name_of(self_);
  turn.say(Level::info, msg::controller::connected(self_, name_));
  return true;
}

void MembershipConnection::on_lost() {
  is_connected_ = is_joined_ = has_sent_hello_ = false;
  was_lost_ = true;
  members_.clear();
}

void MembershipConnection::on_view(const groups::GroupView& view) {
  members_ = view.members;
  if (std::ranges::contains(view.joined, me())) is_outside_group_ = false;
}

void MembershipConnection::join_when_ready(bool is_executor_idle, Turn& turn) {
  if (!is_connected_ || is_joined_ || turn.now < earliest_join_) return;
  // Quick probes end before the join, so the DC plans with their results. Slow ones must not delay it.
  const bool ready = is_executor_idle || turn.now >= probe_wait_end_;
  if (!ready) return;
  is_joined_ = true;
  turn.out.join = true;
}

void MembershipConnection::leave_and_rejoin_later(Turn& turn) {
  turn.out.leave = is_outside_group_ = true;
  is_joined_ = has_sent_hello_ = false;
  earliest_join_ = turn.now + rejoin_delay_;
  rejoin_delay_ = std::min<Duration>(2 * rejoin_delay_, longest_rejoin_delay);
}

void MembershipConnection::leave_permanently(Turn& turn) {
  turn.out.leave = is_joined_;
  is_joined_ = has_sent_hello_ = false;
  earliest_join_ = Instant::max();
}

std::optional<Instant> MembershipConnection::next_deadline(Instant last_step) const {
  return !is_joined_ && probe_wait_end_ > last_step ? std::optional(probe_wait_end_) : std::nullopt;
}

}  // namespace relevo::controller
