// Tracks the connection to the membership daemon, and decides when this process joins the process group.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/node/turn.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// This node's identity and its place in the process group. The identity stays valid after the connection has closed.
class MembershipConnection {
 public:
  /// Records the start of the process. `name` is the node name that the previous process saved, and may be empty.
  void start(std::string name, Instant now);
  /// Handles an answer of the membership daemon. `replica` must already have the new node list.
  /// Returns false if the connection is the same as before, so that only the node list has changed.
  [[nodiscard]] bool on_connected(const Connected& input, const Replica& replica, Turn& turn);
  /// Records that the connection has closed, which also removes this process from the group.
  void on_lost();
  /// Records a new group view.
  void on_view(const groups::GroupView& view);
  /// Records that this process has sent its history in a Hello.
  void on_hello_sent() { has_sent_hello_ = true; }
  /// Records a successful sync, which resets the delay of leave_and_rejoin_later().
  void on_synced() { rejoin_delay_ = first_rejoin_delay; }

  /// Joins the group if that is due. `is_executor_idle` means that no local operation is in flight.
  void join_when_ready(bool is_executor_idle, Turn& turn);
  /// Leaves the group and joins it again after a delay. The delay doubles with each call until a sync succeeds.
  void leave_and_rejoin_later(Turn& turn);
  /// Leaves the group and never joins it again.
  void leave_permanently(Turn& turn);
  /// Returns when this process stops waiting for its probes and joins, if that is after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

  /// Returns whether the membership daemon is reachable.
  [[nodiscard]] bool is_connected() const { return is_connected_; }
  /// Returns whether this process has ever lost a connection.
  [[nodiscard]] bool was_lost() const { return was_lost_; }
  /// Returns whether this process has asked to join the group and has not left it since.
  [[nodiscard]] bool is_joined() const { return is_joined_; }
  /// Returns whether this process has called leave_and_rejoin_later(), and has not yet seen its next join.
  /// Whatever it reads in that time was delivered before it left, and it can no longer answer.
  [[nodiscard]] bool is_outside_group() const { return is_outside_group_; }
  /// Returns whether this process has sent a Hello since it joined. From then on it must multicast each local result,
  /// because that Hello does not contain it.
  [[nodiscard]] bool has_sent_hello() const { return has_sent_hello_; }
  /// Returns this process as a member of the group.
  [[nodiscard]] groups::Member me() const { return {self_, client_}; }
  /// Returns this node's name. It is empty until the daemon or the previous process has provided it.
  [[nodiscard]] const std::string& name() const { return name_; }
  /// Returns the members of the last group view.
  [[nodiscard]] const std::vector<groups::Member>& members() const { return members_; }
  /// Returns the number of nodes in cluster.conf.
  [[nodiscard]] std::size_t configured_nodes() const { return configured_nodes_; }

 private:
  static constexpr Duration first_rejoin_delay = std::chrono::seconds(5);
  static constexpr Duration longest_rejoin_delay = std::chrono::minutes(5);

  bool is_connected_ = false;
  bool was_lost_ = false;
  bool is_joined_ = false;
  bool has_sent_hello_ = false;
  bool is_outside_group_ = false;
  NodeId self_;
  std::uint32_t client_ = 0;
  std::string name_;
  std::size_t configured_nodes_ = 0;
  std::vector<groups::Member> members_;
  Instant probe_wait_end_;  ///< from this time on, running operations no longer delay the join
  Instant earliest_join_;
  Duration rejoin_delay_ = first_rejoin_delay;
};

}  // namespace relevo::controller
