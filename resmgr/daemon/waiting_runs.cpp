// Moves each waiting run through its stages, and enforces its timeout.
#include "resmgr/daemon/waiting_runs.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/resmgrd.hpp"

namespace relevo::resmgr {

WaitingRuns::WaitingRuns(io::Loop& loop, RunConditions conditions, OnReady on_ready, OnTimeout on_timeout)
    : loop_(loop),
      conditions_(std::move(conditions)),
      on_ready_(std::move(on_ready)),
      on_timeout_(std::move(on_timeout)) {}

void WaitingRuns::add(executor::Spawn spawn) {
  const auto token = spawn.token;
  const auto now = loop_.now();
  auto& run = runs_.emplace(token, Run{std::move(spawn), now, now, io::Timer(loop_)}).first->second;
  enter(run, Stage::killed_agent, run.spawn.timeout);
  advance(token);
}

void WaitingRuns::check_conditions() {
  std::vector<executor::RunToken> blocked;
  for (const auto& [token, run] : runs_)
    if (run.stage != Stage::files) blocked.push_back(token);
  for (const auto token : blocked) advance(token);
}

void WaitingRuns::advance(executor::RunToken token) {
  const auto found = runs_.find(token);
  // After a pause of this process, the condition may be met before the overdue timer has fired.
  if (found == runs_.end() || loop_.now() >= found->second.deadline) return;
  auto& run = found->second;
  const auto& resource = run.spawn.resource;
  if (run.stage == Stage::killed_agent && conditions_.has_killed_processes(resource)) return;
  const bool is_start = run.spawn.task == "start";
  if (is_start && conditions_.is_being_recorded(resource)) {
    if (run.stage != Stage::record) enter(run, Stage::record, conditions_.longest_record_wait());
  } else if (is_start && conditions_.is_address_held(resource)) {
    enter(run, Stage::address, Duration::max());
  } else {
    enter(run, Stage::files, Duration::max());
    on_ready_(run.spawn);
  }
}

/// The waits for the record and the address do not shorten the timeout, or a start would be killed for a delay that has
/// ended. The wait for the address has no timeout, because it always ends, and a failed start would ban this node.
void WaitingRuns::enter(Run& run, Stage stage, Duration limit) {
  using std::chrono::milliseconds;
  const auto now = loop_.now();
  const auto waited = std::chrono::duration_cast<milliseconds>(now - std::exchange(run.stage_began, now));
  const auto previous = std::exchange(run.stage, stage);
  const bool is_charged = previous != Stage::record && previous != Stage::address;
  auto& timeout = run.spawn.timeout;
  if (timeout <= milliseconds(0)) return;  // The run has no timeout.
  if (is_charged) timeout = std::max(timeout - waited, milliseconds(1));
  if (stage == Stage::address) {
    run.deadline = Instant::max();
    return run.timer.cancel();
  }
  run.deadline = now + std::min<Duration>(timeout, limit);
  run.timer.at(run.deadline, [this, token = run.spawn.token] { time_out(token); });
}

std::optional<executor::Spawn> WaitingRuns::take(executor::RunToken token) {
  const auto found = runs_.find(token);
  if (found == runs_.end() || loop_.now() >= found->second.deadline) return std::nullopt;
  enter(found->second, Stage::files, Duration::max());
  return std::move(runs_.extract(found).mapped().spawn);
}

void WaitingRuns::time_out(executor::RunToken token) {
  const auto run = std::move(runs_.extract(token).mapped());
  executor::ChildDone done;
  done.token = token;
  done.timed_out = true;
  done.run_time = loop_.now() - run.added;
  done.exit_reason = run.stage == Stage::killed_agent ? msg::resmgrd::orphan_unkillable()
                     : run.stage == Stage::record     ? msg::resmgrd::start_not_recorded()
                                                      : msg::resmgrd::agent_read_timed_out();
  if (run.stage == Stage::record) conditions_.on_record_timeout(run.spawn.resource);
  on_timeout_(std::move(done));
}

std::vector<std::string> WaitingRuns::starting_resources() const {
  std::vector<std::string> resources;
  for (const auto& [token, run] : runs_)
    if (run.spawn.task == "start") resources.push_back(run.spawn.resource);
  return resources;
}

bool WaitingRuns::is_start_blocked(const std::string& resource) const {
  return std::ranges::any_of(runs_, [&](const auto& entry) {
    const auto& run = entry.second;
    return run.stage != Stage::files && run.spawn.task == "start" && run.spawn.resource == resource;
  });
}

}  // namespace relevo::resmgr
