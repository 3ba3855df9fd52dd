// Hands all unfinished runs to the thread, which advances each one with the same view of the host.
#include "resmgr/daemon/address_batches.hpp"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <utility>

#include "agents/address/batch_announcer.hpp"
#include "agents/address/handover.hpp"
#include "resmgr/daemon/agent_process.hpp"
#include "resmgr/model/batched_address.hpp"

namespace relevo::resmgr {

using agents::ipaddr2::Action;

namespace {

constexpr Duration timeout_tick = 250ms;
constexpr std::string_view parameter_prefix = "OCF_RESKEY_";

bool is_batchable_default(const model::Environment::value_type& variable) {
  const auto& [name, value] = variable;
  return name.starts_with(parameter_prefix) &&
         model::are_batchable(model::Environment{{name.substr(parameter_prefix.size()), value}});
}

}  // namespace

bool has_batchable_defaults(const AgentEnvironment& environment) {
  model::Environment variables;
  environment.add_to(variables);
  return std::ranges::all_of(variables, [](const auto& variable) {
    return !variable.first.starts_with(parameter_prefix) || is_batchable_default(variable);
  });
}

struct AddressBatches::Run {
  enum class State : std::uint8_t { queued, begun, killed };

  executor::Spawn spawn;  ///< the thread takes its environment
  Instant added;
  std::atomic<State> state = State::queued;
  std::optional<Action> action;  ///< only the thread uses it
  Duration waited{};             ///< the time that counts against the timeout
};

struct AddressBatches::ThreadState {
  agents::ipaddr2::BatchAnnouncer announcer;
  agents::ipaddr2::RaisedLinks raised_links;
};

struct AddressBatches::Batch {
  std::vector<std::shared_ptr<Run>> runs;
  std::map<std::string, std::string> variables;
  std::shared_ptr<agents::ipaddr2::RaisedLinks> raised_links;
  std::vector<executor::ChildDone> results;
  Instant next = Instant::max();  ///< when a waiting run or an announcement needs another batch

  Action& action_of(Run& run) const {
    if (run.action) return *run.action;
    run.spawn.environment.insert(variables.begin(), variables.end());
    return run.action.emplace(agents::Call(run.spawn.task, std::move(run.spawn.environment)), raised_links);
  }

  void advance(Run& run, net::Host& host, agents::ipaddr2::Announcer& announcer) {
    executor::ChildDone done;
    done.token = run.spawn.token;
    auto state = Run::State::queued;
    run.state.compare_exchange_strong(state, Run::State::begun);
    if (state == Run::State::killed) {
      done.signal = SIGTERM;
    } else if (const auto answer = action_of(run).advance(host, announcer)) {
      done.exit_code = answer->code;
      if (!answer->reason.empty()) done.err = agents::reason_lines({run.spawn.task, {}}, run.spawn.type, *answer);
      if (answer->code != model::ocf_ok) done.exit_reason = answer->reason;
    } else {
      next = Instant(std::chrono::steady_clock::now().time_since_epoch()) + Action::poll_interval;
      return;
    }
    results.push_back(std::move(done));
  }

  void run(agents::ipaddr2::BatchAnnouncer& announcer) {
    for (const auto& one : runs)
      if (one->state != Run::State::killed) action_of(*one).release_lease();
    net::Host host;
    // Listing the routes can take long. The node can lose quorum meanwhile, and an address that waits could expire.
    for (const auto& one : runs) action_of(*one).prepare(host);
    results.reserve(runs.size());
    std::vector<Run*> moving, last;
    std::vector<const agents::ipaddr2::Settings*> moving_addresses;
    for (const auto& one : runs) {
      const auto* address = one->state == Run::State::killed ? nullptr : action_of(*one).moving_address();
      if (address != nullptr) moving_addresses.push_back(address);
      if (action_of(*one).removes_primary(host))
        last.push_back(one.get());
      else if (address != nullptr)
        moving.push_back(one.get());
      else
        advance(*one, host, announcer);
    }
    // All moving addresses share one listing of the sockets, and one time budget.
    agents::ipaddr2::begin_handover(host, moving_addresses);
    for (auto* one : moving) advance(*one, host, announcer);
    for (auto* one : last) advance(*one, host, announcer);
    // The leases can have ended during the batch, so the announcements need a current list.
    net::Host current;
    if (const auto due = announcer.repeat(current)) next = std::min(next, Instant(due->time_since_epoch()));
  }
};

AddressBatches::AddressBatches(io::Loop& loop, std::map<std::string, std::string> variables,
                               AgentEnvironment& environment, OnDone on_done)
    : loop_(loop),
      variables_(std::move(variables)),
      environment_(environment),
      on_done_(std::move(on_done)),
      thread_state_(std::make_shared<ThreadState>()),
      batch_timer_(loop),
      timeout_timer_(loop),
      worker_(loop.context(), io::Worker::AtEnd::leave) {}

void AddressBatches::add(executor::Spawn spawn) {
  auto& run = *runs_.emplace_hint(runs_.end(), spawn.token, std::make_shared<Run>())->second;
  run.spawn = std::move(spawn);
  run.added = loop_.now();
  if (runs_.size() == 1) count_time();
  schedule(run.added);
}

void AddressBatches::kill(executor::RunToken token) {
  if (const auto found = runs_.find(token); found != runs_.end()) found->second->state = Run::State::killed;
}

std::vector<std::string> AddressBatches::kill_waiting_starts() {
  std::vector<std::string> resources;
  for (const auto& [token, run] : runs_)
    if (auto queued = Run::State::queued;
        run->spawn.task == "start" && run->state.compare_exchange_strong(queued, Run::State::killed))
      resources.push_back(run->spawn.resource);
  return resources;
}

void AddressBatches::schedule(Instant when) {
  if (when >= next_batch_) return;
  next_batch_ = when;
  if (is_running_) return;
  batch_timer_.at(when, [this] {
    is_running_ = true;
    // The files are read for the next batch, so that a stalled disk delays no address.
    if (!runs_.empty()) environment_.refresh([] {});
    begin_batch();
  });
}

void AddressBatches::begin_batch() {
  next_batch_ = Instant::max();
  const auto batch = std::make_shared<Batch>();
  batch->raised_links = {thread_state_, &thread_state_->raised_links};
  environment_.add_to(batch->variables);
  std::erase_if(batch->variables, std::not_fn(is_batchable_default));
  batch->variables.insert(variables_.begin(), variables_.end());
  for (const auto& [token, run] : runs_) batch->runs.push_back(run);
  worker_.add([batch, state = thread_state_] { batch->run(state->announcer); }, [this, batch] { end_batch(*batch); });
}

void AddressBatches::end_batch(Batch& batch) {
  is_running_ = false;
  schedule(std::min(std::exchange(next_batch_, Instant::max()), batch.next));
  // A run that has timed out has its result already.
  std::erase_if(batch.results, [this](const executor::ChildDone& done) { return !runs_.contains(done.token); });
  const auto now = loop_.now();
  for (auto& done : batch.results) done.run_time = now - runs_.extract(done.token).mapped()->added;
  if (runs_.empty()) timeout_timer_.cancel();
  on_done_(std::move(batch.results));
}

/// The timeouts count ticks, so a pause of the host does not fail a stop that had no chance to run.
void AddressBatches::count_time() {
  timeout_timer_.after(timeout_tick, [this] { time_out(); });
}

void AddressBatches::time_out() {
  const auto now = loop_.now();
  std::vector<executor::ChildDone> results;
  for (const auto& [token, run] : runs_) {
    run->waited += std::min(timeout_tick, now - run->added);
    if (run->spawn.timeout.count() == 0 || run->waited < run->spawn.timeout) continue;
    run->state = Run::State::killed;
    auto& done = results.emplace_back();
    done.token = token;
    done.timed_out = true;
    done.run_time = now - run->added;
  }
  for (const auto& done : results) runs_.erase(done.token);
  if (!runs_.empty()) count_time();
  on_done_(std::move(results));
}

}  // namespace relevo::resmgr
