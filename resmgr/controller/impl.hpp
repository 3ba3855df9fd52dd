// The inside of Controller: the parts it is made of and the handlers of its inputs, one file a concern.
// Nothing outside this folder includes it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/alerting.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/controller/dc/leader.hpp"
#include "resmgr/controller/fencing/fencing.hpp"
#include "resmgr/controller/fencing/local_fence_calls.hpp"
#include "resmgr/controller/fencing/power_checks.hpp"
#include "resmgr/controller/link_state.hpp"
#include "resmgr/controller/local/grace_period.hpp"
#include "resmgr/controller/local/local.hpp"
#include "resmgr/controller/local/local_plan.hpp"
#include "resmgr/controller/local/local_stop.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/replica/ticket_revocations.hpp"
#include "resmgr/controller/safe_mode.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/controller/sync/packets.hpp"
#include "resmgr/controller/sync/requests.hpp"
#include "resmgr/controller/sync/sync.hpp"

namespace relevo::controller {

/// Asks for what this process wants to have done by everybody; its answers reach nobody.
inline constexpr ConnectionId nobody{0};

/// One step: its time and its output.
struct Turn {
  Instant now;
  WallTime wall;
  Output out;
  std::size_t looked_at = 0;  ///< of the notes: what is for the event log has been taken out
  Told ended{};               ///< what is known of the operation that the next of them is about
  void say(Level level, UserMessage message) { out.notes.push_back({level, std::move(message)}); }
};

struct Controller::Impl {
  explicit Impl(Settings s) : settings(s) {}

  // ---- inputs: on_membership.cpp, on_message.cpp, on_client.cpp, on_local.cpp
  void on(Tick&& input, Turn&) { leader.set_utc_offset(input.utc_offset); }
  void on(Started&&, Turn&);
  void on(Connected&&, Turn&);
  void on(MembershipLost&&, Turn&);
  void on(Configuration&&, Turn&);
  void on(QuorumView&&, Turn&);
  void on(groups::GroupView&&, Turn&);
  void on(groups::GroupMessage&&, Turn&);
  void on(PingAnswered&&, Turn&);
  void on(executor::OperationResult&&, Turn&);
  void on(Stored&&, Turn&);
  void on(ClientRequest&&, Turn&);
  void on(ClientGone&&, Turn&);
  void on(ShutdownRequested&&, Turn&);
  void on(LinksUp&&, Turn&);
  void on(AlertTrouble&&, Turn&);
  void on(FailureGrace&&, Turn&);

  // ---- messages, in the agreed order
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

  // ---- fences (on_fence.cpp)
  /// What becomes due: agents to be asked, outcomes to be told, clients to be answered.
  void advance_fencing(Turn&);
  /// An ordered call of a fence agent.
  void on_fence_call(OpRequest&& m, Turn&);
  /// Takes back the calls that wait in this node's executor and are no longer justified.
  void cancel_stale_fence_calls(Turn&);
  void report_cancelled_fences(Turn&);
  /// This node has learned that it was fenced: `fence-reaction`.
  void react_to_own_fence(Turn&);
  void log_fence_request(std::uint64_t number, Turn&);
  /// Nothing while it is at work.
  [[nodiscard]] std::optional<Answer> fence_answer(std::uint64_t number) const;

  // ---- joining (joining.cpp)
  void begin_round(Turn&);
  void say_hello(Turn&);
  [[nodiscard]] Details details() const;
  void continue_round(Turn&);
  void tell_apart(Turn&);
  /// Everyone says hello again, but not over and over.
  void ask_resync(Turn&);
  void leave_out(UserMessage why, Turn&);
  void watch_left_out(Turn&);
  void watch_unheard(Turn&);
  void end_round(bool newcomer, Turn&);
  void depart(const groups::Departure& departure, Turn&);

  // ---- the end of each step (settle.cpp)
  void settle(Turn&);
  void notice_pause(Turn&);
  void join_when_ready(Turn&);
  void watch_round(Turn&);
  void send_commands(Turn&);
  void clean_up_link_failures(Turn&);
  void lead(Turn&);
  void update_local_state(Turn&);
  void stop_if_cut_off(Turn&);
  void advance_shutdown(Turn&);
  void answer_waiting(Turn&);
  void check_alerts(Turn&);
  void publish_alert_error(Turn&);
  void push_changes(Turn&);
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// How long nothing needs to be looked at that has no deadline of its own.
  [[nodiscard]] Duration longest_rest() const;

  // ---- after a restart (on_restart.cpp)
  /// Reports the operations that the previous process left unsettled, and probes its other resources.
  void resume(Started& input, Turn&);
  void save_restart_state(Turn&);
  /// Returns why is_cut_off() is true, for the log.
  [[nodiscard]] UserMessage cut_off_reason() const;

  // ---- transient attributes of this node (on_attribute.cpp)
  void serve_own_attributes(Turn&);
  void answer_without_cluster(Turn&);
  void reconcile_attributes(const Image& image);
  /// Decides whether a client's write is stored as a private attribute, and changes its name accordingly.
  void choose_visibility(AttributeRequest& write) const;
  /// Sets the CIB and the private attributes, including the local writes that the cluster has not applied yet.
  void add_cib(Snapshot& snapshot) const;
  /// Logs an action that the DC repeats without progress, and shows it in the status.
  void report_repeating_plan(Turn&);

  // ---- safe mode (safe_mode.cpp)
  void start_safe_mode(std::optional<CrashLoop> loop, Turn&);
  void update_safe_mode(Turn&);
  void refuse_fences(Turn&);
  /// While this is true, nothing may run the scheduler or evaluate rules.
  [[nodiscard]] bool in_safe_mode() const { return safe_mode.covers(configuration_version); }
  [[nodiscard]] bool is_dc_in_safe_mode() const;

  // ---- the event log (record_events.cpp)
  /// A name for an input that all members of the ring get at the same place; else nothing.
  [[nodiscard]] std::optional<std::uint64_t> event_id_of(const Input&);
  /// Tells what was said since the last call. Without a mark no other host says it. `for_all`: it is true for all.
  void record_events(std::optional<std::uint64_t> mark, bool for_all, Turn&) const;

  // ---- small things
  void send(const Message& message, Turn&, groups::Guarantee guarantee = groups::Guarantee::agreed);
  void execute(executor::Operation operation, Turn&);
  void forget_history(const std::string& resource, Turn&);
  /// Where it runs here; see Claim.
  void claim(const std::string& resource, bool was_contested, Turn&) const;
  /// To whom it may concern.
  void alert(const alerts::Event& event, Turn&);
  /// By this node itself, in the order in which a DC would do it; what is still there later, once more.
  void stop_local_resources(const UserMessage& why, Turn&);
  /// Something runs or may run here that the cluster has to stop before this node leaves.
  [[nodiscard]] bool has_to_stop() const { return local.has_actives_besides(unmanaged); }
  [[nodiscard]] LocalView local_view(const Turn&) const;
  void configuration_changed();
  void confirm_stored(Turn&);
  /// Lets the others know when this node's disk fails, and when it works again.
  void publish_disk_error(Turn&);
  void reply(ConnectionId connection, std::uint64_t id, Answer answer, Turn& turn) {
    turn.out.replies.push_back({connection, id, std::move(answer)});
  }
  [[nodiscard]] groups::Member me() const { return {self, client}; }
  [[nodiscard]] bool leads() const { return synced && replica.leader() == me(); }
  /// Where no quorum is asked for, a fresh process alone may only be the first whose links are up: until when it waits for the
  /// others before it leads, for what it would start may run there.
  [[nodiscard]] std::optional<Instant> waits_for_others(Instant now) const;
  /// This node may not run anything: no membership daemon, or no quorum where quorum is asked for.
  [[nodiscard]] bool is_cut_off(Instant now) const;
  /// Until when a fresh process gives what it found the benefit of the doubt.
  [[nodiscard]] Instant patience_ends() const;
  [[nodiscard]] Snapshot snapshot() const;
  /// What a subscriber would see change, in short.
  [[nodiscard]] std::string view_mark() const;

  Settings settings;
  UserMessage why_cut_off;  ///< how the last connection with the membership daemon ended
  Replica replica;
  SyncRound round;
  LocalHistory local;
  PendingCommands commands;
  Disks disks;
  LinkState cables;
  Leader leader;
  Fencing fencing;
  PowerChecks power_checks;
  LocalFenceCalls local_fence_calls;
  GracePeriod grace;
  Alerting alerting;
  std::map<std::string, std::string> alert_programs;  ///< as the shell knows them
  UserMessage alert_trouble;                          ///< of this host
  bool alert_trouble_told = false;
  Assembler assembler;
  OwnAttributes own_attributes;
  TicketRevocations revocations;  ///< made on this node since it last could change the CIB
  SafeMode safe_mode;
  std::set<std::uint64_t> refused_fences;  ///< entries that were answered in safe mode since the last sync
  cib::Version configuration_version;      ///< of the replica, updated before anything evaluates it

  // ---- this process
  bool started = false;
  Instant started_at, last_step;
  std::uint64_t instance = 0;
  std::string boot_id;
  bool was_fenced = false;      ///< it knows that, takes no part any more, and ends when its resources are down
  bool paused = false;          ///< it was not scheduled, and the membership daemon has not answered since
  std::optional<Instant> without_quorum_since;
  bool has_acted = false;       ///< it was in a synced partition that may act, at least once

  // ---- the connection to the membership daemon
  bool connected = false, joined = false, spoken = false;
  NodeId self;
  std::uint32_t client = 0;
  std::string name;
  std::vector<NodeName> configured;
  std::vector<groups::Member> members;  ///< of the group, by the last view
  int quorum_turns = 0;                 ///< how often quorum came or went in this ring

  // ---- the sync
  bool synced = false, was_synced = false, image_sent = false;
  bool has_claimed = false;  ///< since the last sync
  bool comparable = false;  ///< no ring, quorum or view has changed since the cluster came to rest
  std::optional<Instant> last_resync;
  std::optional<Instant> unheard_since;     ///< this node leads, and its state does not count before others have spoken
  std::optional<std::string> trouble_told;  ///< what the others know, or will soon, of this node's disk
  bool was_proven = false;                  ///< by its disk, see Details
  UserMessage damage;                       ///< why this node's disk had no usable copy, until it gets one

  // ---- left out: the others go on from a state that this node does not have
  UserMessage left_out;                   ///< why; it has to stop what it runs
  std::optional<Instant> left_out_since;  ///< they did not hear it in time
  Instant join_again;
  static constexpr Duration first_rejoin_delay = std::chrono::seconds(5),
                            longest_rejoin_delay = std::chrono::minutes(5);
  Duration rejoin_delay = first_rejoin_delay;

  // ---- cut off, shutting down
  LocalStop own_stop;
  std::optional<Instant> stopping_since;  ///< the last round of stops by this node itself
  int stop_rounds = 0;
  std::set<std::string> unmanaged;  ///< of the active resources
  bool unmanaged_told = false;
  std::optional<std::pair<std::uint64_t, cib::Version>> judged;  ///< the configuration by which `unmanaged` was found
  std::optional<Instant> shutdown_since;
  bool shutdown_announced = false, left = false;

  // ---- clients
  std::vector<std::pair<ConnectionId, std::uint64_t>> idle_waiters;
  struct FenceWaiter {
    ConnectionId connection;
    std::uint64_t request = 0, number = 0;
  };
  std::vector<FenceWaiter> fence_waiters;
  std::set<std::uint64_t> attribute_writes;  ///< ids of changes that were applied without quorum and wait for the disks
  std::set<ConnectionId> subscribers;
  std::string pushed_mark;
  Instant next_push;
};

}  // namespace relevo::controller
