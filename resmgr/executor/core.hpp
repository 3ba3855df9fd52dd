// The executor's core: one serial queue a resource, recurring operations, what a child's end means.
// It starts nothing itself: the shell finds and runs the agents, and tells how they ended.
#pragma once

#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/note.hpp"
#include "common/base/time.hpp"
#include "resmgr/executor/monitor_trigger.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/executor/reload_support.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/secrets/output_mask.hpp"

namespace relevo::executor {

/// One run of an agent.
using RunToken = StrongId<struct RunTokenTag, std::uint64_t>;
using std::chrono::milliseconds;

// ---- what comes in

struct Execute {
  Operation operation;
  /// Nothing of the same resource may hold it up: what runs is killed, what waits is dropped. Stops excepted; if the
  /// same task waits or runs already, that one is done now and its result is the only one.
  bool urgent = false;
};
/// Ends a recurring operation without a result. With interval 0, cancels the running task and the queue, except stops.
struct Cancel {
  std::string resource, task;
  milliseconds interval{0};
};
/// Drops the fence calls that have not reached their device. Each one ends with the status `cancelled`.
struct CancelFenceCalls {
  std::string transition_key;  ///< selects the calls of one fence job; empty: all calls
  bool kill_running = false;   ///< also kills the agents that are talking to their device
};
/// Makes a `migrate_to` fail, whether it is queued or running. A running agent is killed.
struct AbortMigration {
  std::string resource;
};
/// How a run ended, as the shell saw it.
struct ChildDone {
  RunToken token;
  bool found = true;      ///< false: no such agent on this host
  bool started = true;    ///< false: it could not be executed, `error` says why
  bool permitted = true;  ///< false: it could not be executed for lack of a right
  bool timed_out = false;
  int exit_code = -1;
  int signal = 0;
  std::string out, err;
  UserMessage error;
  Duration run_time{0};
  bool is_unit_result = false;  ///< of a UnitOperation: `exit_code` is an OCF code already
  UserMessage exit_reason{};    ///< a reason that the executor determined itself; `err` is then not searched for one
  std::string unit{};           ///< the primary name of the systemd unit, if the run has found one
  std::string agent_version{};  ///< changes when the file of an OCF agent is replaced; empty for other programs
  std::optional<Instant> settles_at{};  ///< this and the next member come from UnitOperation::Verdict
  bool fails_start = false;
};
/// A state seen from outside, to be reported as if a monitor had found it.
struct Observe {
  std::string resource;
  int rc = model::ocf_not_running;
  UserMessage reason;
};
/// Restores the resources that were active before the daemon restarted.
struct Restore {
  std::vector<Operation> actives;
};
/// An event suggests that the state of a resource has changed. Its recurring monitor runs early, if it has one.
struct TriggerMonitor {
  std::string resource;
  UserMessage event;
};
/// Replaces the set of unmanaged resources, for which events trigger no monitor.
struct SetUnmanaged {
  std::set<std::string> resources;
};
/// Replaces the keys that decrypt secret parameters.
struct SetSecretKeys {
  std::set<std::string> keys;
};
/// Only the time has moved.
struct Tick {};
using Input =
    std::variant<Tick, Execute, Cancel, CancelFenceCalls, ChildDone, Observe, Restore, TriggerMonitor, SetUnmanaged,
                 SetSecretKeys, AbortMigration>;

// ---- what goes out, performed in order

struct Spawn {
  RunToken token;
  std::string klass, provider, type;
  std::string task;
  std::map<std::string, std::string> environment;  ///< the whole environment
  milliseconds timeout{0};
  std::string resource{};
  bool recurring = false;
  std::string program{};                 ///< a path: this is run instead of an agent
  std::vector<std::string> arguments{};  ///< for `program`, and for a fence agent
  std::string input{};                   ///< for its standard input
  std::size_t output_limit = 0;          ///< bytes to keep of each output stream; 0: the default
  bool is_batched = false;               ///< needs no process; see batched.cpp
  bool is_settling = false;              ///< a monitor of a unit whose start is not confirmed; see early_starts.cpp
};
struct Kill {
  RunToken token;
};
using Effect = std::variant<Spawn, Kill, OperationResult>;

/// A run of a resource's operation has ended, whether or not its result is reported. ServiceWatch needs this.
struct RunEnded {
  Operation operation;
  int rc = model::ocf_unknown;
  Instant started;
  std::string unit;  ///< see ChildDone
};

/// The standard error of a run that has ended, with passwords masked. The shell logs it.
struct AgentOutput {
  std::string resource, task;
  bool recurring = false;
  std::string text;
};

struct Output {
  std::vector<AgentOutput> agent_output;
  std::vector<Effect> effects;
  std::vector<Note> notes;
  std::optional<RunEnded> ended;
};

/// Limits on the operations of all resources together. Fence calls are exempt.
struct RunLimits {
  std::size_t runs = std::numeric_limits<std::size_t>::max();  ///< operations that run at the same time
  /// Each spawn blocks the shell briefly. After this many, the core asks for a Tick, so that the loop gets a turn.
  std::size_t starts_per_tick = std::numeric_limits<std::size_t>::max();
};

struct CoreOptions {
  std::string node_name, node_id;
  std::map<std::string, std::string> environment;  ///< given to every agent
  RunLimits limits{};
  bool batches_addresses = false;  ///< the shell can perform a Spawn with `is_batched`, which no limit applies to
  std::string agent_root{};        ///< the OCF root directory of Relevo's own agents
};

/// What a fence agent says of itself. As it stands here it is one that said nothing, and may know everything.
struct FenceAgent {
  std::set<std::string> actions{};
  std::string port = "port";  ///< the parameter that takes the node; empty: none does
  std::map<std::string, std::string> parameters{};  ///< name and default value
  bool on_target = false;                           ///< `on` must run on the node that is unfenced
  bool automatic = false;                           ///< every node must be unfenced when it joins
  std::set<std::string> private_parameters{};       ///< the parameters that the metadata marks as secret

  /// Returns whether the agent cuts off storage or a fabric. The fenced node keeps running, so it must stay cut off.
  [[nodiscard]] bool is_storage() const {
    return on_target || automatic || (!actions.empty() && !actions.contains("reboot"));
  }
};

struct Outcome;

/// Returns whether the executor ends a resource's recurring operations, without a result, before it runs this task.
/// These tasks take the resource out of the state that its monitors expect.
[[nodiscard]] bool ends_recurring(std::string_view task);
/// Returns whether the task only queries the state of a resource.
[[nodiscard]] inline bool is_monitor(std::string_view task) { return task == "monitor" || task == "status"; }

class Core {
 public:
  /// The most operations that wait for one resource or fence device.
  static constexpr std::size_t max_queued = 256;

  explicit Core(CoreOptions options) : options_(std::move(options)) {}

  [[nodiscard]] Output step(const Input& input, Instant now, WallTime wall);
  /// When the next recurring or delayed operation is due.
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// The call id that the latest Execute got.
  [[nodiscard]] int last_call_id() const { return call_id_; }

  /// Resources that are or may be active: the operation that said so, by resource name.
  [[nodiscard]] std::vector<Operation> actives() const;
  [[nodiscard]] std::vector<Operation> recurring() const;
  /// Returns the recurring operations of one resource.
  [[nodiscard]] std::vector<Operation> recurring(const std::string& resource) const;
  /// Queued and running operations.
  [[nodiscard]] std::size_t busy() const;

 private:
  /// Identity of a recurring operation within its resource.
  struct Key {
    std::string task;
    milliseconds interval{0};
    auto operator<=>(const Key&) const = default;
  };
  struct Job {
    Operation operation;
    int call_id = 0;
    std::optional<Key> recurring;
    Instant ready_at;  ///< not before
  };
  struct Recurring {
    Operation operation;
    int call_id = 0;
    std::optional<Instant> due;  ///< none while queued or running
    bool report = true;          ///< the next result is reported whatever it is
    int last_rc = model::ocf_ok;
    model::OpStatus last_status = model::OpStatus::pending;
    WallTime last_change;
    bool cancelled = false;            ///< goes when its run has ended
    std::vector<Job> waiting_cancels;  ///< answered then
    std::optional<Job> spare;          ///< the last batched job, which the next run reuses instead of a copy
  };
  struct Run {
    RunToken token;
    Job job;
    Instant started;
    WallTime wall;
    bool killed = false;
    bool aborted = false;  ///< see AbortMigration
    UserMessage event{};  ///< the event that has triggered this monitor, if any
    // Of fence devices, where one operation may take several runs.
    std::optional<FenceAgent> agent{};  ///< none: this run asks it what it can do
    int attempt = 0;
    /// Set while the metadata of an OCF agent is read: how the operation itself has ended.
    std::optional<ChildDone> held_outcome{};
    secrets::OutputMask mask{};  ///< the passwords that the agent has received
    bool is_batched = false;
  };
  /// What the metadata of an OCF agent says.
  struct OcfAgent {
    std::string version;  ///< see ChildDone::agent_version
    ReloadSupport reload;
    Instant retry_at;  ///< of a query that has failed
    std::set<std::string> private_parameters;
  };
  /// The order in which resources get a slot. The DC waits for the result of all operations except repeats.
  enum class Priority : std::uint8_t { batched, stop, awaited, repeat };
  /// A resource that waits only for a slot.
  struct Ready {
    Priority priority;
    Instant since;
    std::string resource;
    auto operator<=>(const Ready&) const = default;
  };
  /// A start that was reported before its settle time had passed.
  struct EarlyStart {
    Operation operation;
    Instant settles_at;
  };
  struct Resource {
    std::deque<Job> queue;
    std::optional<Run> run;
    std::map<Key, Recurring> recurring;
    std::optional<Operation> active;
    std::optional<EarlyStart> early_start;
    MonitorTrigger trigger;
    Instant deadline = Instant::max();  ///< its key in `deadlines_`
    std::optional<Ready> ready;         ///< its key in `ready_`
  };
  /// The fence calls of one device. Up to `pcmk_action_limit` of them run at the same time.
  struct FenceCalls {
    std::deque<Job> queue;
    std::vector<Run> runs;
  };
  /// Why a fence agent is not run.
  struct Refusal {
    int rc = model::ocf_ok;
    model::OpStatus status = model::OpStatus::done;
    UserMessage reason;
  };
  struct Turn {  // one step: its time and its output
    Instant now;
    WallTime wall;
    Output& out;
  };

  void on(const Tick&, Turn&) { starts_since_tick_ = 0; }
  void on(const Execute&, Turn&);
  void on(const Cancel&, Turn&);
  void on(const CancelFenceCalls&, Turn&);
  void on(const AbortMigration&, Turn&);
  void on(const ChildDone&, Turn&);
  void on(const Observe&, Turn&);
  void on(const Restore&, Turn&);
  void on(const TriggerMonitor&, Turn&);
  void on(const SetUnmanaged&, Turn&);
  void on(const SetSecretKeys& in, Turn&) { secret_keys_ = in.keys; }

  /// Returns the monitor that an event should run, or null if the event is to be dropped.
  static Recurring* monitor_to_trigger(Resource& resource);
  /// Makes that monitor due if the resource's trigger is due.
  void apply_trigger(const std::string& name, Resource& resource, Turn& turn);
  void begin_trigger(Resource& resource, Run& run, Turn& turn) const;
  /// Schedules a recheck, or adds the event to the exit reason of a failure.
  static void finish_trigger(Resource& resource, const Run& run, OperationResult& result, Turn& turn);

  void refuse(const Job& job, Turn& turn);
  void execute_cancel(Resource& resource, Job job, Turn& turn);
  void add_recurring(Resource& resource, Job job, Turn& turn);
  void end_recurring(Resource& resource, const Key& key, std::optional<Job> waiting, Turn& turn);
  void cancel_all_recurring(Resource& resource, Turn& turn);
  void drop_queue(Resource& resource, Turn& turn);
  void make_way(Resource& resource, const std::string& task, Turn& turn);
  void pump(Turn& turn);
  /// Returns a resource for changing it, and creates it if necessary. pump() then reschedules it.
  Resource& touch(const std::string& name);
  /// Updates the resource's entries in `deadlines_` and `ready_`, and forgets the resource if it is idle.
  void reschedule(const std::string& name, Turn& turn);
  void queue_due_recurring(Resource& resource, Turn& turn);
  /// Appends the job, or cancels it if the queue is full.
  void enqueue(std::deque<Job>& queue, Job job, Turn& turn);
  /// Gives each result also to the requests that have joined its job.
  void answer_repeats(Output& out);
  /// Returns whether the first resource of `ready_` may run.
  [[nodiscard]] bool has_free_slot() const;
  [[nodiscard]] bool is_batched(const Resource& resource, const Operation& op) const;
  [[nodiscard]] Priority priority_of(const Resource& resource, const Job& job) const;
  void start_batched(Resource& resource, Job job, Turn& turn);
  /// Ends a periodic monitor of an address whose success needs no report. Returns false for any other run.
  static bool finish_unchanged(Resource& resource, Run& run, const ChildDone& done, Turn& turn);
  void start(Resource& resource, Job job, Turn& turn);
  void start_device(Resource& resource, Job job, Turn& turn);
  void run_device(Resource& resource, Turn& turn);
  /// The next run of the same operation has begun.
  bool continue_device(Resource& resource, Run& run, const ChildDone& done, Turn& turn);
  void end_device(Resource& resource, int rc, model::OpStatus status, UserMessage reason, Turn& turn);
  /// Starts a `meta-data` run after an operation, unless the agent is known. Returns true if it has taken `run`.
  bool query_metadata(Resource& resource, Run& run, const ChildDone& done, Turn& turn);
  void remember_metadata(const Run& run, const ChildDone& query, Turn& turn);
  /// Returns the action with which the agent is called. It differs from the task only for a reload before OCF 1.1.
  [[nodiscard]] std::string agent_action(const Operation& op) const;
  /// Returns null if the agent cannot reload, or if that does not matter for this operation.
  [[nodiscard]] const ReloadSupport* reload_support(const Operation& op) const;
  void note_reload_support(OperationResult& result) const;
  void note_automatic_unfencing(OperationResult& result) const;
  [[nodiscard]] std::optional<FenceAgent> known_agent(const std::string& type) const;
  /// Caches the metadata that `done` printed, and returns what is known about the agent afterwards.
  FenceAgent remember_agent(const std::string& type, const ChildDone& done);
  /// Spawns the next run of `run`: the metadata query while the agent is unknown, and then the action.
  [[nodiscard]] std::optional<Refusal> spawn_fence_agent(Run& run, Turn& turn);
  void pump(FenceCalls& calls, Turn& turn);
  void run_fence_call(FenceCalls& calls, Run run, Turn& turn);
  /// Gives the result of a successful `off` or `reboot` to the queued calls that would repeat it.
  void answer_repeated_calls(FenceCalls& calls, const Operation& succeeded, Turn& turn);
  /// Returns false if `done` does not belong to a fence call.
  bool end_fence_call(const ChildDone& done, Turn& turn);
  /// Returns `done` with the passwords in its standard error masked, and passes that text to the shell for the log.
  ChildDone accept_output(const Run& run, const std::string& task, ChildDone done, Turn& turn) const;
  static OperationResult result_of(const Run& run, const ChildDone& done, Outcome outcome);
  void finish(Resource& resource, const Run& run, OperationResult result, Turn& turn);
  void finish_recurring(Resource& resource, const Key& key, OperationResult result, Turn& turn);
  /// Records an early start after finish(), and confirms it or reports its failure after a monitor.
  void judge_early_start(Resource& resource, const Run& run, const ChildDone& done, const UserMessage& reason,
                         Turn& turn);
  void learn(Resource& resource, const OperationResult& result);
  void answer(const Job& job, int rc, model::OpStatus status, UserMessage reason, Turn& turn);
  /// Such a task is queued or running.
  static bool has(const Resource& resource, std::string_view task);

  CoreOptions options_;
  std::set<std::string> secret_keys_;
  std::map<std::string, Resource> resources_;
  std::map<RunToken, std::string> runs_;  ///< whose run it is
  std::map<std::string, FenceAgent> fence_agents_;  ///< what they said of themselves, by type
  std::map<std::pair<std::string, std::string>, OcfAgent> ocf_agents_;  ///< by provider and type
  std::map<std::string, FenceCalls> fence_calls_;   ///< by device
  std::set<std::string> touched_;                   ///< the resources that this step has changed
  std::set<std::pair<Instant, std::string>> deadlines_;
  std::set<Ready> ready_;
  std::set<std::string> unmanaged_;
  std::size_t starts_since_tick_ = 0;
  std::size_t batched_runs_ = 0;  ///< the part of `runs_` that takes no slot
  Instant last_step_;
  std::uint64_t next_token_ = 1;
  int call_id_ = 0;
  std::map<int, std::vector<Job>> repeats_;  ///< by the call ID of the queued job that they share
};

}  // namespace relevo::executor
