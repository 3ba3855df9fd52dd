// The implementation of Controller. It owns the parts, passes each input to them, and runs the settle steps in order.
// Only the source files of this directory include it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "resmgr/controller/controller.hpp"
#include "resmgr/controller/dc/leader.hpp"
#include "resmgr/controller/dc/pending_nodes.hpp"
#include "resmgr/controller/fencing/fencing.hpp"
#include "resmgr/controller/fencing/local_fence_calls.hpp"
#include "resmgr/controller/fencing/power_checks.hpp"
#include "resmgr/controller/local/grace_period.hpp"
#include "resmgr/controller/local/local.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/alerting.hpp"
#include "resmgr/controller/proofs/absent_copies.hpp"
#include "resmgr/controller/proofs/arrivals.hpp"
#include "resmgr/controller/node/command_queue.hpp"
#include "resmgr/controller/node/cut_off_policy.hpp"
#include "resmgr/controller/node/disk_health.hpp"
#include "resmgr/controller/node/divergence_check.hpp"
#include "resmgr/controller/node/drain_delay.hpp"
#include "resmgr/controller/node/event_recorder.hpp"
#include "resmgr/controller/node/link_state.hpp"
#include "resmgr/controller/node/lone_tenure.hpp"
#include "resmgr/controller/node/membership_connection.hpp"
#include "resmgr/controller/node/node_queries.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/node/pause_detector.hpp"
#include "resmgr/controller/node/resource_stopper.hpp"
#include "resmgr/controller/node/safe_mode.hpp"
#include "resmgr/controller/node/serving_check.hpp"
#include "resmgr/controller/node/shutdown.hpp"
#include "resmgr/controller/node/storage_access.hpp"
#include "resmgr/controller/node/synchronizer.hpp"
#include "resmgr/controller/node/turn.hpp"
#include "resmgr/controller/node/unmanaged_resources.hpp"
#include "resmgr/controller/node/watchdog_calls.hpp"
#include "resmgr/controller/node/watchdog_connection.hpp"
#include "resmgr/controller/proofs/watchdog_guard.hpp"
#include "resmgr/controller/node/watchdog_publisher.hpp"
#include "resmgr/controller/node/watchers.hpp"
#include "resmgr/controller/node/witness_reporter.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/controller/sync/packets.hpp"

namespace relevo::controller {

/// Connects the parts of the controller. Each part owns its state and stores no reference to another part.
struct Controller::Impl {
  explicit Impl(Settings s) : settings(s) {}

  // ---- inputs (on_membership.cpp, on_message.cpp, on_client.cpp, on_local.cpp)
  void on(Tick&& input, Turn&) { leader.set_utc_offset(input.utc_offset); }
  void on(Started&&, Turn&);
  void on(Connected&&, Turn&);
  void on(MembershipLost&&, Turn&);
  void on(Configuration&&, Turn&);
  void on(QuorumView&&, Turn&);
  void on(groups::GroupView&&, Turn&);
  void on(groups::GroupMessage&&, Turn&);
  void on(PingAnswered&&, Turn&);
  void on(QuorumKept&&, Turn&);
  void on(DroppedByPeer&&, Turn&);
  void on(Tenure&& input, Turn&) { lone_tenure.on_tenure(input.value); }
  void on(ClusterCarrier&& input, Turn&) { has_carrier = input.is_up; }
  void on(SignOfLife&&, Turn&);
  void on(executor::OperationResult&&, Turn&);
  void on(Stored&&, Turn&);
  void on(ClientRequest&&, Turn&);
  void on(ClientGone&&, Turn&);
  void on(ShutdownRequested&&, Turn&);
  void on(LinksUp&&, Turn&);
  void on(AlertTrouble&&, Turn&);
  void on(FailureGrace&&, Turn&);

  // ---- ordered messages (on_message.cpp, joining.cpp, on_fence.cpp)
  void heard(const groups::Member& from, Hello&& m, Turn&);
  void heard(const groups::Member& from, Image&& m, Turn&);
  void heard(const groups::Member& from, GiveUp&& m, Turn&);
  void heard(const groups::Member& from, Command&& m, Turn&);
  void heard(const groups::Member& from, OnDisk&& m, Turn&);
  void heard(const groups::Member& from, OpRequest&& m, Turn&);
  void heard(const groups::Member& from, OpResult&& m, Turn&);
  void heard(const groups::Member& from, NodeShutdown&& m, Turn&);
  void heard(const groups::Member& from, Idle&& m, Turn&);
  void heard(const groups::Member& from, NodeLost&& m, Turn&);
  void heard(const groups::Member& from, Resync&& m, Turn&);
  void heard(const groups::Member& from, Details&& m, Turn&);
  void heard(const groups::Member& from, Proceed&& m, Turn&);
  void heard(const groups::Member& from, Checksum&& m, Turn&);
  void heard(const groups::Member& from, FencePlanned&& m, Turn&);
  void heard(const groups::Member& from, Fenced&& m, Turn&);
  void heard(const groups::Member& from, PoweredOff&& m, Turn&);
  void heard(const groups::Member& from, DeviceVerdicts&& m, Turn&);
  void heard(const groups::Member&, RefuseOlderMembers&&, Turn&) {}
  void heard(const groups::Member& from, NodeQuery&& m, Turn& turn) { node_queries.on_query(from, m, node_view(), turn); }
  void heard(const groups::Member&, NodeAnswer&& m, Turn& turn) { node_queries.on_answer(m, node_view(), turn); }

  // ---- keys for secret parameters (on_secret_keys.cpp)
  /// Adds a client's keys, and sends all keys to the group.
  [[nodiscard]] Answer share_secret_keys(SecretKeys&& request, Turn&);
  void heard(const groups::Member& from, SecretKeys&& m, Turn&);

  // ---- fences (on_fence.cpp)
  /// Sends the fence agent calls and outcomes that are due, and answers the clients that wait for a fence.
  void advance_fencing(Turn&);
  /// Requests the fence that a waiting change needs, and refuses the change if that fence fails.
  void advance_repair(Turn&);
  /// Distrusts the devices that have claimed to end the boot with which this node joins.
  void examine_boot(NodeId node, const std::string& boot, Turn&);
  [[nodiscard]] JobContext job_context() const { return {repair.configuration(replica), target_watch, has_carrier, leader.targets_to_stop(), serving.can_serve()}; }
  /// Switches on the nodes that a fence has left off.
  void restore_power(Turn&);
  /// Handles an ordered call of a fence agent.
  void on_fence_call(OpRequest&& m, Turn&);
  /// Cancels the calls in this node's executor that are no longer justified.
  void cancel_stale_fence_calls(Turn&);
  /// Logs the fences that the last input has canceled, and informs the DC.
  void report_cancelled_fences(Turn&);
  /// Applies `fence-reaction`, because this node has learned that it was fenced.
  void react_to_own_fence(Turn&);
  void log_fence_request(std::uint64_t number, Turn&);

  // ---- watchdog fencing (on_watchdog.cpp)
  void on(watchdog::State&&, Turn&);
  void on(WatchdogAnswer&&, Turn&);
  void on(ResourceRecorded&&, Turn&);
  /// Executes the starts that the watchdog now guards, ends fence calls, and publishes the watchdog's state.
  void advance_watchdog(Turn&);

  // ---- group views and sync rounds (on_membership.cpp, joining.cpp)
  void depart(const groups::Departure& departure, Turn&);
  /// Marks the absent nodes as lost that must be fenced again, by rules P2 and P5 of docs/internals/safety.md.
  void expire_absences(Turn&);
  /// Keeps or restores what this node knows about its absent peer, by rule P11.
  void advance_tenure(Turn&);
  /// Logs that an absent node must be fenced again, and informs the DC.
  void on_absence_expired(NodeId node, Turn&);
  void begin_round(Turn&);
  void send_hello(Turn&);
  [[nodiscard]] Details details(Instant now) const;
  /// Logs each member whose configuration had changes that the winning CIB lacks.
  void log_discarded_configurations(Turn&);
  /// Continues from the loaded Image. For `newcomer`, see Leader::reset().
  void end_round(bool newcomer, Turn&);
  /// Applies the timeouts of the sync, and makes an excluded member leave the group.
  void watch_round(Turn&);

  // ---- before and after each input (settle.cpp)
  void notice_pause(Turn&);
  void settle(Turn&);
  void update_safe_mode(Turn&);
  void update_local_state(Turn&);
  void clean_up_link_failures(Turn&);
  void send_commands(Turn&);
  void lead(Turn&);
  void stop_if_cut_off(Turn&);
  /// See Shutdown::Conditions::awaits_lost_node.
  [[nodiscard]] bool awaits_lost_node(Instant now) const;
  void advance_shutdown(Turn&);
  void advance_drains(Turn&);
  void check_alerts(Turn&);
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// Returns the longest time between two steps if no part has an earlier deadline.
  [[nodiscard]] Duration longest_rest() const;

  // ---- after a restart (on_restart.cpp)
  /// Reports the operations that the previous process left unsettled, and probes its other resources.
  void resume(Started& input, Turn&);
  void save_restart_state(Turn&);
  /// Returns whether `departures` has changed and must be saved.
  bool update_departures();

  // ---- this host (on_local.cpp)
  /// Passes an operation to the local executor and records it in the local history.
  void execute(executor::Operation operation, Turn&);
  /// Deletes the local history of a resource and cancels its monitors.
  void forget_history(const std::string& resource, Turn&);
  /// Adds a Claim to the output if the resource is running on this node.
  void claim(const std::string& resource, bool was_contested, Turn&) const;
  /// Queues the current configuration for the disk.
  void configuration_changed();

  // ---- used by all handlers
  /// Returns the read-only state that the parts receive as a parameter.
  [[nodiscard]] NodeView node_view() const {
    return {replica, membership, sync, local, grace, unmanaged.names(), leader.utc_offset(), safe_mode.is_active(),
            unmanaged.has_unconfirmed()};
  }
  [[nodiscard]] bool is_dc() const { return sync.is_dc(membership.me(), replica); }
  void send(const Message& message, Turn& turn, groups::Guarantee guarantee = groups::Guarantee::agreed) const {
    node_view().send(message, turn, guarantee);
  }
  void acknowledge_stored(Turn& turn) { commands.acknowledge_stored(disks, node_view(), turn); }
  [[nodiscard]] Snapshot snapshot() const;
  [[nodiscard]] Snapshot summary() const;

  // ---- this process
  Settings settings;
  bool started = false;        ///< the input Started has been handled
  std::uint64_t instance = 0;  ///< a random number that identifies this process
  std::string boot_id;
  PauseDetector pause{settings.pause_limit};
  SafeMode safe_mode;
  AbsentCopies absent_copies;
  Departures departures;  ///< as in the restart state
  bool was_idle = false;  ///< at the last call of update_departures()

  // ---- membership and replication
  MembershipConnection membership;
  Assembler assembler;
  Synchronizer sync{settings.hello_timeout, settings.unsynced_limit};
  Replica replica;
  LoneTenure lone_tenure;
  WitnessReporter witness_reporter;
  DivergenceCheck divergence;
  Disks disks;
  DiskHealth disk_health;
  std::set<std::string> secret_keys;

  // ---- this node's resources
  LocalHistory local;
  OwnAttributes own_attributes;
  UnmanagedResources unmanaged;
  Arrivals arrivals;
  LinkState links;
  GracePeriod grace;
  CutOffPolicy cut_off{settings.unsynced_limit, settings.no_quorum_limit};
  ResourceStopper stopper;
  LocalHealth health;
  DrainDelay drain;
  Shutdown shutdown;
  bool has_claimed = false;  ///< the running resources have been claimed since the last sync

  // ---- the DC and fencing
  Leader leader;
  std::optional<Instant> absences_expired_at;  ///< since when Replica::expired_absences() has not been empty
  PendingNodes pending_nodes;
  Fencing fencing;
  PowerChecks power_checks;
  PowerRestorer power_restorer;
  ServingCheck serving;
  StorageAccess storage_access;
  LocalFenceCalls local_fence_calls;
  TargetWatch target_watch;
  FenceRepair repair;
  bool has_carrier = true;  ///< see ClusterCarrier

  // ---- watchdog fencing
  WatchdogConnection watchdog_daemon;
  WatchdogGuard watchdog_guard;
  WatchdogCalls watchdog_calls;
  WatchdogPublisher watchdog_publisher;

  // ---- clients and reports
  CommandQueue commands{settings.request_limit};
  Watchers watchers{settings.push_spacing};
  NodeQueries node_queries;
  Alerting alerting;
  EventRecorder events;
};

}  // namespace relevo::controller
