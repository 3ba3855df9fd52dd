// Finds the processes of recorded agents in /proc, kills them, and polls until they are gone.
#include "resmgr/daemon/killed_agents.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <set>
#include <utility>

#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"

namespace relevo::resmgr {
namespace {

constexpr Duration first_poll_interval = std::chrono::milliseconds(2);
constexpr Duration longest_poll_interval = std::chrono::milliseconds(500);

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

KilledAgents::KilledAgents(io::Loop& loop, const std::string& directory)
    : timer_(loop), poll_interval_(first_poll_interval) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
       entry.increment(error)) {
    const auto path = entry->path().string();
    const auto text = io::read_file(path);
    if (auto record = text ? parse_agent_record(*text) : std::nullopt)
      agents_.push_back({path, AgentProcesses(std::move(*record)), true});
    else
      ::unlink(path.c_str());
  }
  if (!agents_.empty()) kill_remaining();
}

void KilledAgents::add(std::string path, AgentRecord record) {
  if (::kill(-record.pid, 0) != 0 && errno == ESRCH) {
    ::unlink(path.c_str());
    return;
  }
  agents_.push_back({std::move(path), AgentProcesses(std::move(record))});
  poll_interval_ = first_poll_interval;
  poll_later();
}

void KilledAgents::kill_remaining() {
  const auto processes = read_processes();
  std::vector<Agent> remaining;
  for (auto& agent : agents_) {
    const auto found = agent.processes.find(processes);
    // The record is removed only when all processes are gone, in case this resource manager dies too.
    if (found.empty()) {
      ::unlink(agent.path.c_str());
      continue;
    }
    const auto& resource = agent.processes.resource();
    if (std::exchange(agent.needs_log_entry, false))
      log::write(Level::warning, resource.empty() ? msg::resmgrd::killing_fence_agent(found.front().pid)
                                                  : msg::resmgrd::killing_resource_agent(found.front().pid, resource));
    // A signal to a whole group also reaches a process that was forked after the scan.
    for (const auto& process : found) ::kill(process.group == process.pid ? -process.pid : process.pid, SIGKILL);
    remaining.push_back(std::move(agent));
  }
  const bool is_any_gone = remaining.size() < agents_.size();
  agents_ = std::move(remaining);
  if (!agents_.empty()) poll_later();
  if (is_any_gone) on_gone_();
}

void KilledAgents::poll_later() {
  timer_.after(poll_interval_, [this] { kill_remaining(); });
  poll_interval_ = std::min(2 * poll_interval_, longest_poll_interval);
}

bool KilledAgents::has_processes(const std::string& resource) const {
  // The record of a fence agent names no resource. After SIGKILL it cannot talk to its device, so nothing waits for it.
  return !resource.empty() &&
         std::ranges::any_of(agents_, [&](const Agent& agent) { return agent.processes.resource() == resource; });
}

}  // namespace relevo::resmgr
