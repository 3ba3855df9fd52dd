// The state of one simulated host: its power, disk, resource manager, agent processes and services.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/controller/controller.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/lease/guard.hpp"
#include "resmgr/lease/keeper.hpp"
#include "tests/sim/cluster/kernel.hpp"
#include "tests/sim/cluster/watchdog.hpp"
#include "tests/sim/cluster/witness.hpp"

namespace relevo::sim {

using Event = std::function<void()>;

/// One run of relevo-resmgrd, with the same cores as the real daemon.
struct Process {
  explicit Process(executor::CoreOptions options) : executor(std::move(options)) {}

  controller::Controller controller;
  executor::Core executor;
  std::unique_ptr<lease::GuardProcess> guard_socket;
  std::optional<lease::Keeper> keeper;
  std::optional<QuorumView> quorum;  ///< the last one that the process has read
  std::optional<Instant> controller_timer, executor_timer, keeper_timer;
  int immediate_deadlines = 0;  ///< consecutive steps that asked for the next step at once
  unsigned idle_ticks = 0;
  bool was_synced = false;
  cib::Version checked_version;  ///< of the CIB for which check_plan() ran last
  bool stops_cluster = false;    ///< the membership daemon stops after this process
  bool paused = false;
  Instant resumed_at;
  std::vector<Event> backlog;                                                       ///< waits for the end of a pause
  std::map<std::uint64_t, std::function<void(const controller::Answer&)>> clients;  ///< by request id
  bool change_pending = false;                                                      ///< of this host's test client
  int fence_requests = 0;                                                           ///< not answered yet
  std::map<std::uint64_t, std::uint64_t> awaited_fences;                            ///< their numbers, by request id
  std::optional<Instant> fence_canceled_at;          ///< a canceled fence leaves no entry in the history
  std::set<std::uint64_t> waited_after_cancel;       ///< request ids
  int open_changes = 0;                              ///< of the administrator
  std::map<NodeId, std::optional<Instant>> watches;  ///< since when each watched node has answered every ping
  bool is_pinging = false;
};

/// One run of the lease guard. It survives the resource manager that has started it.
struct GuardRun {
  explicit GuardRun(lease::Node& node) : core(node) {}

  lease::Guard core;
  std::vector<std::string> inbox;
  std::vector<ClusterContact> reports;
  bool is_closed = false, has_successor = false;
  std::optional<Instant> timer;
};

struct Disk {
  controller::Persist stored;
  std::vector<std::string> saved_aside;  ///< the cib.xml.apart-* files
  watchdog::Promises promises;
  std::optional<witness::Saved> witness;
  bool full = false;
  bool run_full = false;    ///< /run has no space either
  bool is_stalled = false;  ///< writes wait
};

/// The true state of one resource on one host.
struct Service {
  bool active = false;         ///< from the beginning of a start to the end of the stop
  bool primary = false;        ///< from the beginning of a promote to the end of the demote or stop
  bool running = false;        ///< what a monitor finds: the start has taken effect
  bool promoted = false;       ///< what a monitor finds: the promote has taken effect
  bool is_faulty = false;      ///< monitors fail until the service is stopped
  bool score_missing = false;  ///< crm_attribute failed, so the next monitor calls it again
};

/// One process of a resource agent or fence agent. It survives the daemon that started it.
struct AgentRun {
  executor::RunToken token;
  std::uint64_t generation = 0;  ///< of the daemon that started it
  std::string resource, action;
  bool is_fence_agent = false;
  bool recurring = false;
  Instant started;
  std::optional<NodeId> target;  ///< of a fence agent
  bool device_acted = false;
  bool has_wrong_parameters = false;  ///< of a fence agent
  std::optional<NodeId> migration_target;
};

/// Whether one host hears the resource manager of another.
struct Contact {
  bool established = false;
  Instant since;         ///< when it was last established
  Instant silent_since;  ///< the beginning of the last silence
};

/// What the checks remember about a host to decide whether fencing it is justified.
struct FenceEvidence {
  bool stop_failed = false;     ///< since the host booted
  bool requested = false;       ///< by an administrator, since the cluster last settled
  bool left_resources = false;  ///< running after a clean stop, since the cluster last settled
  bool just_added = false;      ///< the host is in the node list and has never started the cluster
  /// The value of the fault counter at the last successful fence call. Reset when the host rejoins.
  std::optional<std::uint64_t> fenced_at_fault;
  Instant fenced_at;  ///< the time of that success
  /// A resource manager on another node has ended since the last fence call was ordered. It may have owned the job.
  bool may_have_lost_job = false;
  int fences_since_fault = 0;
  int fence_attempts = 0;  ///< in the whole run, including confirmations and reports that the host is off
  std::optional<Instant> quorate_since;
  Instant quorum_lost_at;
  std::map<NodeId, Contact> contacts;
};

/// The defects of the power devices of one host. They end with the episode.
struct PowerDevice {
  Duration off_time{0}, on_time{0};  ///< the additional time that the device needs to switch
  Duration silence{0};               ///< how long a call waits for a dead management board
  bool refuses_on = false;
};

struct Host {
  NodeId id;
  std::string name;
  bool in_node_list = false;

  // The host has power when its main switch and at least one of its two PDU outlets are on.
  bool switched_on = false;
  bool outlet_a = true, outlet_b = true;
  bool board_dead = false;      ///< the management board lost power with the host
  bool has_lost_power = false;  ///< a fault has cut the power, and not a fence
  bool broken = false;          ///< the host neither boots nor starts its daemons until it is repaired
  PowerDevice power_device;
  /// The value of the fault counter when a fence device cut the power. Reset when the host has power again.
  std::optional<std::uint64_t> switched_off_at_fault;
  bool has_storage_key = false;
  bool key_removed_since_boot = false;
  [[nodiscard]] bool has_power() const { return switched_on && (outlet_a || outlet_b); }

  bool booting = false;
  bool up = false;
  std::uint64_t boot = 0;  ///< changes whenever the host goes down or begins to boot
  bool paused = false;     ///< the whole virtual machine
  bool is_hung = false;    ///< it is paused until it is reset
  std::vector<Event> backlog;
  int side = 0;  ///< hosts on the same side of the network reach each other
  bool has_carrier = true;
  bool is_only_filtered = false;  ///< ping crosses between its side and the others

  std::unique_ptr<Kernel> kernel;  ///< null with fencing
  std::vector<std::shared_ptr<GuardRun>> guards;
  std::unique_ptr<Process> process;
  std::uint64_t generation = 0;  ///< changes whenever the process starts or ends
  Disk disk;
  std::vector<executor::Operation> remembered;  ///< the executor-state file
  bool has_had_process = false;                 ///< since the last boot
  /// What a process that dies leaves for the next one. A boot or a clean exit removes it.
  std::optional<controller::RestartState> restart_state;
  std::optional<controller::AttributeMap> kept_attributes;  ///< for the next process of this boot
  controller::LoneRecord lone_record;                       ///< only a boot removes it
  bool is_renewing = false;                                 ///< the next stop keeps the tenure
  bool lost_remembered = false;                             ///< the last write of `remembered` has failed
  bool lost_attributes = false;                             ///< likewise for `restart_state` or `kept_attributes`
  bool may_run_anything = false;                            ///< see controller::Started
  bool stays_stopped = false;                               ///< an administrator has stopped the cluster here
  bool has_exited_after_fence = false;                      ///< systemd does not restart the resource manager
  bool has_crash_loop = false;                              ///< the resource manager crashes unless it is in safe mode
  std::set<std::string> unmanaged;      ///< as the resource manager last reported them. Their addresses have no lease
  std::optional<NodeId> incoming_from;  ///< the hypervisor waits for a guest from that host
  std::map<std::uint64_t, AgentRun> agents;
  std::map<std::string, Service> services;
  std::set<std::string> unstartable;   ///< the resources whose start always fails here
  std::optional<Duration> agent_time;  ///< overrides the random duration of resource agents
  /// Without fencing, nothing can stop this host from running a second instance of a resource until this time.
  Instant unprotected_until;

  // The test client of this host sends one change at a time. Each sets the host's own property to a greater value.
  std::uint64_t last_value = 0, acknowledged_value = 0;
  FenceEvidence evidence;
  HostWatchdog watchdog;
  HostWitness witness;
};

}  // namespace relevo::sim
