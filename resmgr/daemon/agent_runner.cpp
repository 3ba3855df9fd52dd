// See agent_runner.hpp.
#include "resmgr/daemon/agent_runner.hpp"

#include <csignal>
#include <map>
#include <utility>

#include "common/io/alarm.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "resmgr/daemon/address_batches.hpp"
#include "resmgr/daemon/agent_loader.hpp"
#include "resmgr/daemon/agent_process.hpp"
#include "resmgr/daemon/descriptor_budget.hpp"
#include "resmgr/daemon/service_watcher.hpp"
#include "resmgr/daemon/unit_runner.hpp"
#include "resmgr/daemon/waiting_runs.hpp"
#include "resmgr/executor/agent_output.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/environment.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/fence_agents.hpp"
#include "resmgr/model/moving_address.hpp"
#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::resmgr {
namespace {

using executor::ChildDone;
using executor::RunToken;

executor::CoreOptions core_options(const AgentRunnerOptions& options, const AgentEnvironment& environment) {
  executor::CoreOptions core{options.node_name, options.node_id, options.environment};
  core.agent_root = io::installation().agents;
  core.limits = {.runs = descriptor_budget().agents, .starts_per_tick = 8};
  core.batches_addresses = options.batches_addresses && has_batchable_defaults(environment);
  for (auto& [name, value] : executor::host_variables(options.root.prefix, io::installation().links))
    core.environment[name] = std::move(value);
  if (options.lease.count() > 0) core.environment["RELEVO_LEASE_SECONDS"] = std::to_string(options.lease.count());
  return core;
}

ChildDone done_of(RunToken token, const std::string& program, io::ChildResult result) {
  ChildDone done;
  done.token = token;
  done.started = result.started;
  const bool cannot_run_here = result.error_kind == ErrorKind::not_found || result.error_kind == ErrorKind::unsupported;
  if (!result.started && cannot_run_here) {
    done.found = false;
    result.error = why_not_executed(program, result.error);
  }
  done.permitted = result.error_kind != ErrorKind::permission;
  done.timed_out = result.timed_out;
  done.exit_code = result.exit_code;
  done.signal = result.signal;
  done.out = std::move(result.out);
  done.err = std::move(result.err);
  done.error = std::move(result.error);
  done.run_time = result.run_time;
  return done;
}

}  // namespace

struct AgentRunner::Impl : std::enable_shared_from_this<AgentRunner::Impl> {
  Impl(io::Loop& l, AgentRunnerOptions o)
      : loop(l),
        options(std::move(o)),
        state_folder(options.root.prefix + "/run/resource-agents"),
        environment(l, options.root, [this](Note note) { say(std::move(note)); }),
        core(core_options(options, environment)),
        alarm(l,
              [this] {
                alarm_time.reset();
                step(executor::Tick{});
              }),
        loader(l),
        batches(l, {{"HA_RSCTMP", state_folder}, {"RELEVO_LEASE_SECONDS", std::to_string(options.lease.count())}},
                environment,
                [this](std::vector<ChildDone> results) {
                  for (auto& done : results) step(std::move(done));
                }),
        waiting(
            l, options.conditions, [this](const executor::Spawn& spawn) { prepare(spawn); },
            [this](const ChildDone& done) { step(done); }),
        services(std::make_shared<ServiceWatcher>(
            l, ServiceWatcher::Options{options.root.prefix + "/run", options.watch_directory,
                                       [this](const executor::TriggerMonitor& trigger) { step(trigger); },
                                       [this](Note note) { say(std::move(note)); }})),
        units(
            l, options.unit_table, [this](Note note) { say(std::move(note)); },
            [this](const executor::ServiceWatch::Input& signal) { services->step(signal); }) {
    if (options.ocf_folders.empty()) options.ocf_folders = default_ocf_folders();
    if (options.fence_folders.empty())
      options.fence_folders.assign(model::fence_agent_dirs.begin(), model::fence_agent_dirs.end());
  }

  io::Loop& loop;
  AgentRunnerOptions options;
  std::string state_folder;
  AgentEnvironment environment;
  executor::Core core;
  executor::AgentOutputFilter words;
  io::Alarm alarm;
  std::optional<Instant> alarm_time;
  AgentLoader loader;
  AddressBatches batches;
  WaitingRuns waiting;
  std::shared_ptr<ServiceWatcher> services;
  UnitRunner units;
  std::map<RunToken, std::unique_ptr<io::Child>> children;
  std::set<RunToken> missing_units;  ///< runs of the class `service` that need the init script
  std::set<std::string> moving_addresses;  ///< resources whose latest stop has the mark, until it is spawned
  std::set<std::string> takeovers;         ///< resources whose latest start is a takeover, until it is spawned
  OnResult on_result;
  std::function<void(const Note&)> on_note;

  void step(const executor::Input& input) {
    auto out = core.step(input, loop.now(), loop.wall());
    for (const auto& output : out.agent_output)
      for (auto& note : words.filter(output.resource, output.task, output.recurring, output.text)) say(std::move(note));
    for (auto& effect : out.effects) std::visit([this](auto& e) { perform(e); }, effect);
    for (auto& note : out.notes) say(std::move(note));
    if (out.ended && options.on_run_ended) options.on_run_ended(out.ended->operation, out.ended->started);
    if (out.ended) units.on_run_ended(*out.ended);
    if (out.ended) services->step(std::move(*out.ended));
    if (const auto next = core.next_deadline(); next && std::exchange(alarm_time, next) != next) alarm.set(*next);
  }

  /// On a later turn: whoever hears it may call into this object again.
  void deliver(std::function<void(Impl&)> call) {
    loop.post([weak = weak_from_this(), call = std::move(call)] {
      if (const auto self = weak.lock()) call(*self);
    });
  }

  void say(Note note) {
    deliver([note = std::move(note)](Impl& self) {
      if (self.on_note) self.on_note(note);
    });
  }

  void perform(executor::Spawn& spawn) {
    if (spawn.task == "start" && takeovers.erase(spawn.resource) > 0) spawn.environment["RELEVO_TAKEOVER"] = "true";
    // The executor gives no meta attributes to a batched run.
    if (spawn.task == "stop" && moving_addresses.erase(spawn.resource) > 0 && spawn.is_batched)
      spawn.environment.emplace(std::string("OCF_RESKEY_CRM_meta_") + model::moving_address_attribute, "true");
    if (spawn.is_batched && spawn.task != "start" && !options.conditions.has_killed_processes(spawn.resource))
      return batches.add(std::move(spawn));
    waiting.add(std::move(spawn));
  }

  void prepare(const executor::Spawn& spawn) {
    if (spawn.is_batched) {
      if (auto ready = waiting.take(spawn.token)) batches.add(std::move(*ready));
      return;
    }
    if (!model::agent_class(spawn.klass).uses_systemd || missing_units.erase(spawn.token) > 0) return load_agent(spawn);
    const auto ready = waiting.take(spawn.token);
    if (!ready) return;
    units.run(*ready, [this, ready = *ready](ChildDone done, bool is_unit_missing) mutable {
      if (!is_unit_missing || !model::agent_class(ready.klass).uses_init_script) return step(std::move(done));
      // The class `service` means the unit if there is one, and otherwise the init script.
      missing_units.insert(ready.token);
      waiting.add(std::move(ready));
    });
  }

  void load_agent(const executor::Spawn& spawn) {
    const bool is_fence_agent = model::is_fence_class(spawn.klass);
    auto find = [is_fence_agent, folders = is_fence_agent ? options.fence_folders : options.ocf_folders,
                 program = spawn.program, provider = spawn.provider, type = spawn.type] {
      return !program.empty() ? program_at(program)
             : is_fence_agent ? find_fence_agent(folders, type)
                              : find_agent(folders, provider, type);
    };
    auto name = fmt::format("{}:{}:{}:{}", spawn.klass, spawn.provider, spawn.type, spawn.program);
    environment.refresh([this, token = spawn.token, name = std::move(name), find = std::move(find)] {
      loader.load(name, find, [this, token](const AgentFile& agent) {
        if (auto ready = waiting.take(token)) run_program(*ready, agent);
      });
    });
  }

  void run_program(executor::Spawn& spawn, const AgentFile& agent) {
    const bool is_fence_agent = model::is_fence_class(spawn.klass);
    // With watchdog fencing, these calls go to the membership daemon. Without it, the agent would report a success
    // although no process reads its message. The exception is a cluster that runs the daemon of the sbd package.
    const bool fences = spawn.task == "off" || spawn.task == "reboot";
    if (fences && model::is_sbd_agent(spawn.type) && !io::file_exists("/run/sbd.pid")) {
      ChildDone done;
      done.token = spawn.token;
      done.started = false;
      done.error = msg::self_fencing::device_needs_watchdog(spawn.resource);
      return deliver([done](Impl& self) { self.step(done); });
    }
    if (!agent.executable) {
      ChildDone done;
      done.token = spawn.token;
      done.found = !agent.path.empty();
      done.started = false;
      done.permitted = agent.path.empty();
      if (done.found) done.error = msg::resmgrd::agent_not_executable(agent.path);
      return deliver([done](Impl& self) { self.step(done); });
    }
    io::ChildSpec spec;
    spec.program = agent.path;
    spec.arguments = spawn.program.empty() && !is_fence_agent ? std::vector{spawn.task} : std::move(spawn.arguments);
    spec.environment = std::move(spawn.environment);
    environment.add_to(spec.environment);
    spec.input = std::move(spawn.input);
    spec.timeout = spawn.timeout;
    // An agent that is stuck in I/O on a hung disk must still fail. The next operation on its resource waits for the
    // process. Nothing waits for a fence agent, so only its status query may end early.
    spec.reports_unkillable = !is_fence_agent || executor::is_monitor(spawn.task);
    if (spawn.output_limit > 0) spec.output_limit = spawn.output_limit;
    const auto token = spawn.token;
    const ScopedDefaultOomScore oom_score;
    children[token] = options.run_child(loop, std::move(spec),
                                        [=, this, program = agent.path, version = agent.version](io::ChildResult result) {
                                          // The child is still inside its own call: it goes on a later turn.
                                          auto child =
                                              std::shared_ptr<io::Child>(std::exchange(children[token], nullptr));
                                          children.erase(token);
                                          loop.post([child] {});
                                          auto done = done_of(token, program, std::move(result));
                                          done.agent_version = version;
                                          step(std::move(done));
                                        });
  }

  void perform(executor::Kill& kill) {
    if (waiting.drop(kill.token)) {
      ChildDone done;
      done.token = kill.token;
      done.signal = SIGTERM;
      return deliver([done](Impl& self) { self.step(done); });
    }
    const auto it = children.find(kill.token);
    if (it != children.end()) it->second->terminate();
    units.cancel(kill.token);
    batches.kill(kill.token);
  }

  void perform(executor::OperationResult& result) {
    deliver([result = std::move(result)](Impl& self) {
      if (self.on_result) self.on_result(result);
    });
  }
};

AgentRunner::AgentRunner(io::Loop& loop, AgentRunnerOptions options)
    : impl_(std::make_shared<Impl>(loop, std::move(options))) {
  impl_->services->restore();
  if (const auto made = io::make_directories(impl_->state_folder); !made) {
    impl_->deliver([why = made.error().reason](Impl& self) {
      if (self.on_note) self.on_note(Note{Level::error, msg::resmgrd::agent_state_directory_failed(why)});
    });
  }
}
AgentRunner::~AgentRunner() { impl_->children.clear(); }

void AgentRunner::on_result(OnResult handler) { impl_->on_result = std::move(handler); }
void AgentRunner::on_note(std::function<void(const Note&)> handler) { impl_->on_note = std::move(handler); }

int AgentRunner::execute(executor::Operation operation, bool urgent, bool is_takeover) {
  if (operation.task == "stop") {
    // A stop cancels a blocked start. Otherwise the stop would be delayed, and the obsolete start would still run.
    cancel_blocked_start(operation.resource);
    impl_->moving_addresses.erase(operation.resource);
    const auto mark = operation.meta.find(model::moving_address_attribute);
    if (mark != operation.meta.end() && mark->second == "true") impl_->moving_addresses.insert(operation.resource);
  }
  if (operation.task == "start" || operation.task == "stop") impl_->takeovers.erase(operation.resource);
  if (is_takeover) impl_->takeovers.insert(operation.resource);
  impl_->step(executor::Execute{std::move(operation), urgent});
  return impl_->core.last_call_id();
}

void AgentRunner::check_conditions() { impl_->waiting.check_conditions(); }

void AgentRunner::cancel_blocked_start(const std::string& resource) {
  if (impl_->waiting.is_start_blocked(resource)) cancel(resource, "start", {});
}

void AgentRunner::cancel_waiting_starts() {
  for (const auto& resource : impl_->batches.kill_waiting_starts()) cancel(resource, "start", {});
  for (const auto& resource : impl_->waiting.starting_resources()) cancel(resource, "start", {});
}

void AgentRunner::cancel(const std::string& resource, const std::string& task, std::chrono::milliseconds interval) {
  impl_->step(executor::Cancel{resource, task, interval});
}

void AgentRunner::cancel_fence_calls(const std::string& transition_key, bool kill_running) {
  impl_->step(executor::CancelFenceCalls{transition_key, kill_running});
}

void AgentRunner::abort_migration(const std::string& resource) { impl_->step(executor::AbortMigration{resource}); }

void AgentRunner::observe(const std::string& resource, int rc, const UserMessage& reason) {
  impl_->step(executor::Observe{resource, rc, reason});
}

void AgentRunner::trigger_monitor(const std::string& resource, const UserMessage& event) {
  impl_->step(executor::TriggerMonitor{resource, event});
}

void AgentRunner::set_unmanaged(std::set<std::string> resources) {
  impl_->step(executor::SetUnmanaged{std::move(resources)});
}

void AgentRunner::set_secret_keys(std::set<std::string> keys) { impl_->step(executor::SetSecretKeys{std::move(keys)}); }

std::vector<executor::Operation> AgentRunner::actives() const { return impl_->core.actives(); }
std::vector<executor::Operation> AgentRunner::recurring(const std::string& resource) const {
  return impl_->core.recurring(resource);
}

void AgentRunner::restore(const std::vector<executor::Operation>& actives) { impl_->step(executor::Restore{actives}); }

std::size_t AgentRunner::busy() const { return impl_->core.busy(); }
const std::string& AgentRunner::state_folder() const { return impl_->state_folder; }

}  // namespace relevo::resmgr
