// Finds the processes of recorded agents in /proc, kills them, and polls until they are gone.
#include "resmgr/daemon/orphaned_agents.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <set>
#include <utility>

#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::resmgr {
namespace {

constexpr Duration longest_poll_interval = std::chrono::milliseconds(500);

std::string resource_of(const controller::ExecutorCommand& command) {
  if (const auto* execute = std::get_if<controller::Execute>(&command)) return execute->operation.resource;
  if (const auto* migration = std::get_if<controller::AbortMigration>(&command)) return migration->resource;
  const auto* cancel = std::get_if<controller::CancelRecurring>(&command);
  return cancel != nullptr ? cancel->resource : std::string();
}

executor::OperationResult timeout_of(const executor::Operation& operation, WallTime now) {
  executor::OperationResult result;
  result.operation = operation;
  result.rc = model::ocf_error;
  result.status = model::OpStatus::timeout;
  result.exit_reason = msg::resmgrd::orphan_unkillable();
  result.last_run = result.last_rc_change = now;
  return result;
}

}  // namespace

AgentProcesses::AgentProcesses(AgentRecord record) : record_(std::move(record)) {
  if (record_.pid > 1) leaders_.push_back({record_.pid, 0, record_.pid, record_.session, record_.start});
}

bool AgentProcesses::is_member(const ProcessInfo& process) const {
  const auto leads_it = [&](const ProcessInfo& leader) {
    return process.group == leader.pid && process.session == leader.session && process.start >= leader.start;
  };
  if (std::ranges::any_of(leaders_, leads_it)) return true;
  // If the previous process died before it recorded the pid, the agent is identified by its tag.
  return record_.pid == 0 && process.session == record_.session && read_lock_limit(process.pid) == record_.tag;
}

std::vector<ProcessInfo> AgentProcesses::find(const std::vector<ProcessInfo>& processes) {
  // The kernel reuses a pid only when the group with that number is empty. So another owner means the group is gone.
  for (const auto& process : processes)
    std::erase_if(leaders_,
                  [&](const auto& leader) { return leader.pid == process.pid && leader.start != process.start; });
  std::vector<ProcessInfo> found;
  std::set<pid_t> pids;
  for (bool grew = true; std::exchange(grew, false);)
    for (const auto& process : processes) {
      if (pids.contains(process.pid) || (!pids.contains(process.parent) && !is_member(process))) continue;
      pids.insert(process.pid);
      grew = true;
      const bool is_known = std::ranges::find(leaders_, process.pid, &ProcessInfo::pid) != leaders_.end();
      if (process.group == process.pid && !is_known) leaders_.push_back(process);
      if (!process.has_exited) found.push_back(process);
    }
  return found;
}

OrphanedAgents::OrphanedAgents(io::Loop& loop, const std::string& directory, Release release, Fail fail)
    : loop_(loop), release_(std::move(release)), fail_(std::move(fail)), timer_(loop) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
       entry.increment(error)) {
    const auto path = entry->path().string();
    const auto text = io::read_file(path);
    if (auto record = text ? parse_agent_record(*text) : std::nullopt)
      orphans_.push_back({path, AgentProcesses(std::move(*record))});
    else
      ::unlink(path.c_str());
  }
  if (!orphans_.empty()) kill_remaining();
}

void OrphanedAgents::kill_remaining() {
  const auto processes = read_processes();
  std::vector<Orphan> remaining;
  for (auto& orphan : orphans_) {
    const auto found = orphan.processes.find(processes);
    // The record is removed only when all processes are gone, in case this resource manager dies too.
    if (found.empty()) {
      ::unlink(orphan.path.c_str());
      continue;
    }
    const auto& resource = orphan.processes.resource();
    if (!std::exchange(orphan.was_logged, true))
      log::write(Level::warning, resource.empty() ? msg::resmgrd::killing_fence_agent(found.front().pid)
                                                  : msg::resmgrd::killing_resource_agent(found.front().pid, resource));
    // A signal to a whole group also reaches a process that was forked after the scan.
    for (const auto& process : found) ::kill(process.group == process.pid ? -process.pid : process.pid, SIGKILL);
    remaining.push_back(std::move(orphan));
  }
  orphans_ = std::move(remaining);
  if (orphans_.empty()) return;
  timer_.after(poll_interval_, [this] {
    kill_remaining();
    release_held();
  });
  poll_interval_ = std::min(2 * poll_interval_, longest_poll_interval);
}

bool OrphanedAgents::is_blocked(const controller::ExecutorCommand& command) const {
  const auto resource = resource_of(command);
  // A fence agent that was sent SIGKILL cannot talk to its device any more, so nothing waits for it.
  return !resource.empty() &&
         std::ranges::any_of(orphans_, [&](const Orphan& orphan) { return orphan.processes.resource() == resource; });
}

bool OrphanedAgents::hold(const controller::ExecutorCommand& command) {
  if (!is_blocked(command)) return false;
  held_.push_back({command, loop_.now()});
  return true;
}

void OrphanedAgents::release_held() {
  std::vector<executor::OperationResult> timeouts;
  for (auto& held : std::exchange(held_, {})) {
    const auto* execute = std::get_if<controller::Execute>(&held.command);
    if (!is_blocked(held.command))
      release_(held.command);
    else if (execute != nullptr && loop_.now() >= held.since + execute->operation.timeout)
      timeouts.push_back(timeout_of(execute->operation, loop_.wall()));
    else
      held_.push_back(std::move(held));
  }
  // Last, because a failure may cause new commands, which must queue behind the held ones.
  for (const auto& timeout : timeouts) fail_(timeout);
}

}  // namespace relevo::resmgr
