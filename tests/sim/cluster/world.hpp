// A whole cluster in one thread under virtual time. The controllers and executors are the real cores. The membership
// layer, agents, fence devices, disks, faults and the administrator are simulated from one seed.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "resmgr/forecast/positions.hpp"
#include "tests/sim/cluster/bus.hpp"
#include "tests/sim/cluster/host.hpp"
#include "tests/sim/cluster/report.hpp"
#include "tests/sim/cluster/scenario.hpp"

namespace relevo::sim {

class World {
 public:
  explicit World(Scenario scenario);
  /// Runs the scenario to its end or to the first violation.
  [[nodiscard]] Report run();
  /// Returns the first stored step whose action or node does not exist, or null.
  [[nodiscard]] const Step* find_invalid_step();

 private:
  using OnAnswer = std::function<void(const controller::Answer&)>;
  using RunId = std::uint64_t;
  /// Something that a step can do. Scenario files refer to it by name, so its name and its effect must not change.
  struct Action {
    std::string_view name;
    Event run;
  };
  struct Fault {
    std::string_view name;
    std::uint64_t weight;  ///< how often the generator draws it
    Event inject;
  };

  /// One part of a command that takes time. The next part begins when `is_done` returns true.
  struct Stage {
    Event begin;
    std::function<bool()> is_done;
  };

  // ---- steps (world.cpp)
  void generate_steps();
  /// Records the step and runs it. The generator must change the cluster only through this function.
  void run_step(Step step);
  /// Returns an empty function if the step's action or node does not exist.
  [[nodiscard]] Event find_action(const Step& step);
  /// Records a random choice in the current step. A replay returns the stored choice instead, if the step has one.
  template <class T>
  [[nodiscard]] T choose(const char* name, T drawn) {
    const auto stored = std::ranges::find_if(unused_choices_, [name](const Choice& choice) {
      return choice.first == name && std::holds_alternative<T>(choice.second);
    });
    if (stored != unused_choices_.end()) {
      drawn = std::get<T>(stored->second);
      unused_choices_.erase(stored);
    }
    report_.steps.back().choices.emplace_back(name, drawn);
    return drawn;
  }

  // ---- virtual time and the trace (world.cpp)
  void after(Duration delay, Event event);
  /// Schedules work of the host. A pause delays it, and a crash or power-off drops it.
  void on_host(Host& host, Duration delay, Event event);
  /// Schedules work of the host's resource manager. A pause delays it, and the end of the process drops it.
  void on_process(Host& host, Duration delay, Event event);
  /// Schedules the end of a fault. The repair at the end of the episode drops it.
  void in_episode(Duration delay, Event event);
  void advance(Duration time);
  [[nodiscard]] WallTime wall() const { return {1'800'000'000 + to_ms(now_.time_since_epoch()) / 1000}; }
  [[nodiscard]] Duration between(Duration low, Duration high);
  /// Milliseconds as a rule, and up to `longest` in `slow_percent` of the calls.
  [[nodiscard]] Duration draw_duration(std::uint64_t slow_percent, Duration longest);
  [[nodiscard]] Host& random_host() { return *nodes_[rng_.below(nodes_.size())]; }
  /// Returns the other one of two nodes.
  [[nodiscard]] Host& peer_of(const Host& host) { return &host == nodes_.front() ? *nodes_.back() : *nodes_.front(); }
  [[nodiscard]] bool planted(PlantedBug bug) const { return scenario_.bug == bug; }
  [[nodiscard]] bool failed() const { return report_.violation.has_value(); }
  void count(std::string_view event) { ++report_.counters[event]; }
  template <class... Args>
  void log(fmt::format_string<Args...> format, Args&&... args) {
    if (scenario_.trace != Trace::off) write_trace(fmt::format(format, std::forward<Args>(args)...));
  }
  void write_trace(const std::string& text);
  void violation(Check check, const std::string& message);

  // ---- hosts and their daemons (hosts.cpp)
  void begin_boot(Host& host);
  void crash_host(Host& host);
  void pause_host(Host& host, Duration time);
  void hang_host(Host& host);
  void start_membership(Host& host);
  void kill_membership(Host& host);
  void stop_membership(Host& host);
  void start_process(Host& host);
  void take_over(Host& host, controller::Started& started);
  void kill_process(Host& host);
  void pause_process(Host& host, Duration time);
  /// Pauses the process for so long that its membership daemon closes the connection.
  void stall_process(Host& host, Duration time);

  // ---- what relevo-resmgrd does around its cores (daemon.cpp)
  void feed(Host& host, controller::Input input);
  void set_controller_timer(Host& host);
  void perform(Host& host, controller::Output& output);
  void save_for_restart(Host& host, controller::Output& output);
  void set_unmanaged(Host& host, std::set<std::string> resources);
  void store(Host& host, controller::Persist persist);
  /// Runs `write` as soon as the disk of the host is not stalled. `schedule` is on_process or a similar function.
  void on_disk(Host& host, Duration delay, void (World::*schedule)(Host&, Duration, Event), const Event& write);
  void send_to_membership(Host& host, controller::Output& output);
  void exit_process(Host& host, const std::vector<std::string>& left_running);
  void feed_executor(Host& host, const executor::Input& input);
  /// Sends a request over the local socket. There is no answer if the process dies first.
  void request(Host& host, controller::Request request, OnAnswer on_answer = {});

  // ---- the network (network.cpp)
  /// Forms new rings after a change of who reaches whom.
  void network_changed();
  void form_ring(const std::vector<NodeId>& members, Duration delay);
  void heal_network();
  /// Cuts the host off from all others, until the network is healed.
  void lose_carrier(Host& host);
  void set_carrier(Host& host, bool is_up);
  void reach_arbiter();
  /// Cuts one of two nodes off from the arbiter, and ends the same fault of the other node.
  void lose_arbiter(Host& host);
  void run_bus();
  void wake_bus();
  void deliver_inbox(Host& host);

  // ---- signs of life (signs_of_life.cpp)
  [[nodiscard]] static bool answers_ping(const Host& target, const Host& observer);
  void watch_nodes(Host& host, const std::vector<NodeId>& nodes);
  void ping_watched_nodes(Host& host);

  // ---- agent processes and resource agents (agents.cpp)
  void spawn_agent(Host& host, const executor::Spawn& spawn);
  /// Schedules the next step of an agent, unless the agent is killed first.
  void on_agent(Host& host, RunId id, Duration delay, Event event);
  void exit_agent(Host& host, RunId id, executor::ChildDone done);
  void exit_agent(Host& host, RunId id, int exit_code, std::string output = {});
  void kill_agent(Host& host, RunId id, bool timed_out);
  void begin_operation(Host& host, RunId id);
  void end_operation(Host& host, RunId id, bool succeeds);
  void apply_operation(Host& host, const AgentRun& run, bool takes_effect);
  void set_promotion_score(Host& host, RunId id, bool remove, int exit_code);
  [[nodiscard]] int monitor_result(Host& host, const std::string& resource);
  [[nodiscard]] bool fails(std::uint64_t percent) { return agents_may_fail_ && rng_.chance(percent, 100); }
  [[nodiscard]] bool has_storage_access(const Host& host) const;

  // ---- the leases of virtual IPs (leases.cpp)
  class GuardSocket;
  /// Gives the host a kernel without addresses.
  void boot_kernel(Host& host);
  static void expire_leases(Host& host) {
    if (host.kernel) host.kernel->expire();
  }
  void start_keeper(Host& host);
  void update_leases(Host& host, const controller::Output& output);
  void drive_keeper(Host& host);
  /// Does what the second thread of the resource manager does while a step hangs.
  void run_lease_backup(Host& host, Instant step_start);
  void wake_guard(Host& host, const std::shared_ptr<GuardRun>& guard, Instant time);
  [[nodiscard]] ClusterContact contact(const Host& host);
  /// Tells the guards of the host what its membership daemon now reports.
  void report_contact(Host& host);
  void remove_address_as_manager(Host& host);

  // ---- live migration (hypervisor.cpp)
  void begin_migration(Host& source, RunId id);
  /// Moves the guest to the target of the migration. Returns false if that is no longer possible.
  bool hand_over(Host& source, const AgentRun& run);

  // ---- fence agents and devices (fence_devices.cpp)
  void begin_fence_agent(Host& host, RunId id, const executor::Spawn& spawn);
  void call_device(Host& host, RunId id);
  /// Carries out the agent's action and returns its exit code.
  [[nodiscard]] int operate_device(Host& caller, const AgentRun& run);
  /// Returns the time that the defects of the target's power device add before the device acts.
  [[nodiscard]] Duration switching_time(const AgentRun& run) const;
  /// Switches the target on, unless its device refuses. Returns the exit code of an `on`.
  int switch_on(Host& target, bool& power_switch);
  /// Whether the device of the call controls another machine, which is off.
  [[nodiscard]] bool is_miswired(const AgentRun& run) const;
  void set_switch(Host& host, bool& power_switch, bool on);

  // ---- the watchdog core in relevo-membershipd (watchdog_daemon.cpp)
  void start_watchdog(Host& host);
  void configure_watchdog(Host& host);
  /// Schedules work of the host's membership daemon. A pause delays it, and the end of the daemon drops it.
  void on_watchdog(Host& host, Duration delay, Event event);
  [[nodiscard]] bool arbiter_vouches_for(const Host& host);
  void update_watchdog_membership(Host& host);
  void ping_arbiter(Host& host);
  void feed_watchdog(Host& host, const watchdog::Input& input);
  void set_watchdog_timer(Host& host);
  void send_watchdog_packet(Host& from, watchdog::Packet packet);
  void store_promises(Host& host, const watchdog::Promises& promises);
  void connect_to_membership(Host& host);
  void publish_watchdog_state(Host& host);
  void answer_watchdog_request(Host& host, std::optional<WatchdogRequest> waiting, const UserMessage& error = {});
  void run_watchdog_command(Host& host, const watchdog::Command& command, WatchdogRequest waiting);
  void send_watchdog_commands(Host& host, const std::vector<controller::WatchdogCommand>& commands);

  // ---- watchdog devices, SBD disks and the check of resets (watchdog_devices.cpp)
  void arm_device(Host& host, const watchdog::Arming& arming);
  void feed_device(Host& host, std::chrono::seconds timeout);
  void watch_expiry(Host& host);
  void reset_host(Host& host, bool stays_off);
  void run_disk_job(Host& host, const watchdog::DiskJob& job);
  void break_sbd_disk(Host& host);
  /// Returns whether the setting has changed.
  bool set_watchdogs_paused(bool paused);
  void repair_watchdogs();
  /// Clears the host's SBD slots if its status asks the administrator to do so.
  void clear_reported_slots(Host& host);
  /// Why watchdog fencing is not settled on the host; empty if it is.
  [[nodiscard]] std::string watchdog_obstacle(const Host& host) const;
  [[nodiscard]] bool can_get_proof(const Host& host);
  void observe_watchdogs();
  void check_reset(const Host& host);

  // ---- the witness client in relevo-membershipd (witness_daemon.cpp)
  void start_witness(Host& host);
  /// Like on_watchdog(), for a daemon with a witness.
  void on_witness(Host& host, Duration delay, Event event);
  /// Returns null if there is no witness, or if the daemon is not running.
  [[nodiscard]] witness::Client* witness_client(const Host& host);
  void drive_witness(Host& host);
  void perform_witness(Host& host, const witness::Output& output);
  void check_hold(const Host& host, const std::optional<witness::Hold>& hold);

  // ---- the faults and episodes of a witness (witness_episodes.cpp)
  [[nodiscard]] std::vector<Fault> store_faults_of(Host& host);
  void restore_store(Duration age);
  [[nodiscard]] std::vector<Action> witness_actions(Host& host, const Step& step);
  void witness_episode();
  void store_outage_episode();
  void lost_claim_episode();
  void claim_episode();
  /// Advances time. Every service must keep running, and the cluster must accept a change.
  void require_service(Duration time);
  /// Why the host could not claim the vote; empty if it could.
  [[nodiscard]] std::string witness_obstacle(const Host& host);
  /// Powers off the peer and runs `relevo quorum unblock`. Returns false if the client does not name that command.
  bool unblock_witness(Host& host);

  // ---- faults (faults.cpp)
  [[nodiscard]] std::vector<Fault> faults_of(Host& host);
  [[nodiscard]] std::vector<Action> short_disturbances_of(Host& host, Duration time);
  /// Draws one entry of a table by its weight.
  [[nodiscard]] Step draw_step(const std::vector<Fault>& table, const Host& host);
  void inject_fault();
  void inject_short_disturbance();
  void record_fault(std::string_view name, const Host* host = nullptr);
  [[nodiscard]] Duration outage_time();
  void lose_power(Host& host);
  void cut_power(Host& host);
  void stall_disk(Host& host, Duration time);
  void crash_kernel(Host& host);
  void partition_network();
  void switch_outage(Duration time);
  void restart_process(Host& host, Duration after_time);
  void kill_during_operation(Host& source);
  void fault_during_fence(Host& target);
  /// Calls `action` once, when a matching agent is running on some host. Gives up at the end of the episode.
  void when_agent_runs(const std::function<bool(const AgentRun&)>& matches, const std::function<void(Host&)>& action);
  void break_service(Host& host);
  void fill_disk(Host& host);
  void fill_all_disks(Host& host);
  void replace_disk(Host& host);
  void isolate(Host& host, Duration time);
  void stall_and_power_loss(Host& host);
  void begin_crash_loop(Host& host);
  [[nodiscard]] bool others_hold_all_changes(const Host& host) const;
  void request_fence(Host& host);

  // ---- the administrator's commands (administrator.cpp)
  /// Commands that change only the CIB.
  [[nodiscard]] std::vector<Fault> settings_of(Host& host);
  /// Those and all other commands.
  [[nodiscard]] std::vector<Fault> commands_of(Host& host);
  void run_command();
  /// Applies a setting, and removes the element `id` again after some time.
  void set_for_a_while(const std::string& id, cib::Operation setting);
  void set_meta_for_a_while(const std::string& name, const std::string& value);
  void open_maintenance_window();
  void set_maintenance_attribute(const Host& host, bool is_on);
  void apply_manifest();
  /// Undoes what the administrator has set for a while. `cib` is the current CIB.
  void end_temporary_settings(const std::string& cib);
  /// Returns a temporary setting or a wrong device parameter that this CIB still has, or an empty string.
  [[nodiscard]] std::string remaining_setting(const std::string& cib) const;
  [[nodiscard]] bool has_current_device_parameters(const std::string& cib) const;
  /// Like remaining_setting(), but a real failure counts too.
  [[nodiscard]] std::string leftover();

  // ---- commands that take several steps (procedures.cpp)
  /// Runs the stages in turn. The end of the episode abandons the rest.
  void run_procedure(std::vector<Stage> stages);
  void continue_procedure(const std::shared_ptr<std::vector<Stage>>& stages, std::size_t index);
  [[nodiscard]] Stage delay_stage(Duration time);
  [[nodiscard]] Stage stop_stage(Host& host);
  [[nodiscard]] Stage start_stage(Host& host);
  void stop_for_a_while(Host& host, Duration delay);
  void renew(const std::vector<Host*>& hosts);
  void stop_for_patching();

  // ---- the course of a run (episodes.cpp)
  /// The actions that are neither random faults nor short disturbances.
  [[nodiscard]] std::vector<Action> episode_actions(Host& host, const Step& step);
  void run_episode();
  void fault_episode(std::uint64_t faults);
  void short_disturbance_episode();
  void administration_episode();
  void planned_work_episode();
  void recurring_fault_episode();
  void arbiter_episode();
  void failover_episode();
  void fail_permanently(Host& host);
  void node_list_episode();
  void add_node(Host& host);
  void remove_node(Host& host);
  void clone_restart_episode();
  void restart_clone();
  void send_changes(std::uint64_t changes, Duration within);
  /// Sends a change through the first node with quorum. The change may be refused or lost.
  void configure(std::vector<cib::Operation> operations);
  void repair_hosts();
  void repair_configuration();
  /// Ends the faults of the network, the agents and the devices.
  void end_faults();
  /// Ends all faults, repairs the hosts, and waits until the cluster is healthy and idle.
  void settle();
  /// Advances time until `obstacle` returns an empty string. Reports the last obstacle if that takes too long.
  void wait_for(const std::function<std::string()>& obstacle);

  // ---- the check of recovery (recovery.cpp)
  /// Ends an episode: checks the recovery if the scenario asks for it, and then repairs the cluster.
  void end_with_recovery();
  /// Ends all faults, and requires that every service runs again. If `stays_down` is down, it does not return.
  void recover(Host* stays_down);
  [[nodiscard]] bool may_stay_down(const Host& host) const;
  void end_outage(Host& host, bool stays_down);
  void restart_crashed_daemons();
  /// Returns the node on which the administrator runs commands, or null.
  [[nodiscard]] Host* quorate_host();
  void undo_settings();
  /// Why the cluster has not recovered; empty if it has.
  [[nodiscard]] std::string recovery_obstacle();
  /// Returns the warnings of the status, and the last refusal of a change.
  [[nodiscard]] std::vector<UserMessage> advice();
  /// These three return whether the administrator has done something.
  bool follow_advice();
  bool restore_quorum();
  bool run_named_command(Host& host, const std::vector<std::string>& command, const UserMessage& source);
  void power_off_by_hand(Host& host);
  [[nodiscard]] bool has_working_power_device(const Host& target) const;

  // ---- the episodes around that check (recovery_episodes.cpp)
  [[nodiscard]] std::vector<Action> recovery_actions(Host& host, const Step& step);
  [[nodiscard]] std::vector<Fault> lone_faults_of(Host& host, Duration time);
  void recovery_episode();
  void lasting_failure_episode();
  void lone_node_episode();
  void carrier_episode();
  void wrong_off_episode();
  void stop_during_outage_episode();
  void stop_during_outage(Host& host, Duration time);
  void shutdown_lock_episode();
  void unmanaged_episode();
  /// Why the cluster may still be fencing; empty if it is idle.
  [[nodiscard]] std::string fence_obstacle();
  void delete_unclean_nodes();
  /// Makes the configured parameters wrong. The devices then refuse every call, or the first one of `miswired` lies.
  void misconfigure_devices(const Host* miswired);
  void record_wrong_off(Host& caller, const Host& target, bool is_status);

  // ---- standby nodes, and slow or dead power devices (takeover_episodes.cpp)
  [[nodiscard]] std::vector<Fault> takeover_faults_of(Host& host);
  [[nodiscard]] std::vector<Action> takeover_actions(Host& host, const Step& step);
  void takeover_episode();
  void standby_episode();
  void power_device_episode();
  /// Advances time until every service runs without the host. The faults continue, and no person helps.
  void require_takeover(const Host& lost);
  /// Advances time. The host must not be fenced or reset.
  void require_survival(const Host& host, Duration time);
  /// Advances time until the cluster has switched on the hosts that its reboots have switched off.
  void require_power_on();

  // ---- checks of resources and the CIB (checks.cpp)
  void check_limits(const std::string& resource);
  void check_operation(Host& host, const AgentRun& run);
  void check_note(const Host& host, const Note& note);
  void check_caches(Host& host, const controller::Output& output);
  void check_dc(const Host& host);
  void check_plan(Host& host);
  void check_digest(const Host& host, const Handed& message);
  void check_changes_after_sync(const Host& host);
  void check_changes_kept(const std::string& cib);
  void check_no_false_failure();
  /// Requires an answer to the request within `limit`. It may wait for as many fences as `fences` says.
  void check_answer_time(Host& host, std::uint64_t id, Duration limit, int fences);
  /// Why the cluster is not settled; empty if it is.
  [[nodiscard]] std::string unsettled_reason();
  [[nodiscard]] std::string cluster_obstacle();
  [[nodiscard]] std::string placement_obstacle();

  // ---- the comparison of `relevo explain` with the DC's plan (explain_check.cpp)
  void check_explanations(const Host& host, const std::vector<controller::Activation>& planned);

  // ---- the comparison of forecasts with what happens (forecasts.cpp)
  struct Trial;
  void run_forecasts();
  /// Returns a node whose snapshot a command could read, or null.
  [[nodiscard]] Host* synced_host();
  void vary_configuration();
  void plant_defects();
  /// Returns nothing if the drawn event is not possible now.
  [[nodiscard]] std::optional<Trial> draw_trial(const controller::Snapshot& snapshot);
  /// Returns the services that really run on the nodes of the cluster.
  [[nodiscard]] forecast::Running running_services();
  void wait_until_quiet();
  void compare_forecast(const controller::Snapshot& snapshot, const Trial& trial);

  // ---- checks of fencing (fence_checks.cpp)
  void observe_membership();
  [[nodiscard]] bool hears(const Host& observer, const Host& target);
  void check_fence_call(const Host& caller, const AgentRun& run);
  /// Why the target must not be fenced now; empty if fencing it is justified.
  [[nodiscard]] std::string why_healthy(const Host& caller, const Host& target);
  void record_fence_order(const executor::Operation& operation);
  void record_fence(const Host& caller, const AgentRun& run, std::uint64_t faults_at_call);
  void check_no_fence_in_progress(const Host& host, const AgentRun& run);

  Scenario scenario_;
  Report report_;
  std::vector<Choice> unused_choices_;  ///< the stored choices of the current step
  Rng rng_;
  Bus bus_;
  Instant now_{};
  std::multimap<Instant, Event> events_;
  WitnessStore store_{now_, std::bind_front(&World::after, this), Rng(scenario_.seed).fork(9)};
  std::map<NodeId, Host> hosts_;  ///< includes one host that is not in the node list at first
  std::vector<Host*> nodes_;      ///< the hosts in the node list
  std::uint64_t topology_ = 0;    ///< counts the changes of who reaches whom
  std::uint64_t observed_ = 0;    ///< the value of Bus::changes() at the last observe_membership()
  std::uint64_t episode_ = 0;
  std::uint64_t faults_ = 0;
  std::uint64_t plans_ = 0;    ///< counts the plans of all DCs
  std::uint64_t last_id_ = 0;  ///< of requests and agent runs
  std::map<std::tuple<RingId, std::size_t, std::uint64_t>, std::string> digests_;
  WallTime latest_window_ends_;
  int procedures_ = 0;  ///< those that have not ended
  bool watchdogs_paused_ = false;
  bool fallback_devices_lie_ = false;   ///< the devices of the second fencing level report every node as off
  std::set<std::string> dead_devices_;  ///< fence devices that fail every call
  bool are_power_devices_away_ = false;
  /// A power device needs this value, or a greater one, in its parameter `revision`. Any other stands for a mistake.
  std::uint64_t device_revision_ = 0;
  const Host* miswired_node_ = nullptr;  ///< the mistake is the port of this node; if null, it is the password
  bool is_device_disproved_ = false;     ///< the cluster has heard that node after its device reported it off
  /// The only one of two nodes without a carrier, and its FenceEvidence::fence_attempts when it lost the carrier.
  std::pair<const Host*, int> race_loser_{};
  bool is_calm_ = false;  ///< agents and devices need at most a second
  bool is_recovering_ = false;
  bool have_both_won_ = false;  ///< the remaining risk of a witness has occurred since the cluster last settled
  bool is_direct_cable_dead_ = false;  ///< the node at one end stays down, so the other has no carrier either
  bool counts_unmanaged_addresses_ = false;
  bool may_discard_changes_ = false;  ///< the administrator has continued without a node that may have the newer CIB
  UserMessage refusal_;               ///< of the administrator's last change
  Instant refused_at_;
  bool ignores_quorum_ = false;       ///< no-quorum-policy is `ignore`
  bool bus_sleeps_ = true;
  bool agents_may_fail_ = false;
  bool is_dropping_addresses_ = false;
  bool failure_injected_ = false;  ///< an operation really failed or was interrupted since the last cleanup
  std::string harmless_fault_;     ///< the short disturbance that must cause no stop; empty outside such an episode
  std::string planned_work_;       ///< likewise, the command that may stop resources, but must cause no fence or reset
};

/// The ID of the arbiter or the witness.
inline constexpr std::uint64_t device_id = 1;
/// The lifetime of a virtual IP that is not renewed.
/// The arbiter withholds its vote from the others for this long after a node falls silent: the lease plus a quarter.
inline constexpr Duration arbiter_hold = 1250ms;
/// Two fences within this time count as simultaneous.
inline constexpr Duration simultaneous_within = 700ms;

/// Sets a timer unless an earlier one is already set. Returns whether the caller must schedule an event for it.
inline bool set_earlier(std::optional<Instant>& timer, Instant when) {
  if (timer && *timer <= when) return false;
  timer = when;
  return true;
}

/// The last value that the test client of a node has set in this CIB; 0 if there is none.
[[nodiscard]] std::uint64_t value_in(const std::string& cib, NodeId id);

}  // namespace relevo::sim
