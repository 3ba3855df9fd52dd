// Watches the processes of killed agents until they are gone, and kills the agents that an earlier resource manager
// left running. A process in uninterruptible I/O survives SIGKILL, and its write could finish after the stop of the
// resource.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "resmgr/daemon/agent_records.hpp"
#include "resmgr/daemon/process_table.hpp"

namespace relevo::resmgr {

/// The processes of one recorded agent: its process group, and descendants that have left the group, as `su -c` does.
class AgentProcesses {
 public:
  explicit AgentProcesses(AgentRecord record);

  /// Returns those of `processes` that belong to the agent and have not exited.
  ///
  /// The process groups of descendants are remembered, because the link to a parent is lost when the parent is killed.
  [[nodiscard]] std::vector<ProcessInfo> find(const std::vector<ProcessInfo>& processes);
  [[nodiscard]] const std::string& resource() const { return record_.resource; }

 private:
  [[nodiscard]] bool is_member(const ProcessInfo& process) const;

  AgentRecord record_;
  std::vector<ProcessInfo> leaders_;  ///< the leaders of the agent's process groups
};

/// Knows which resources still have processes of a killed agent. AgentRunner delays their operations.
class KilledAgents {
 public:
  /// Kills the agents that are recorded in `directory`. Construct it before this process starts any agent.
  KilledAgents(io::Loop& loop, const std::string& directory);

  /// Watches an agent that this process has killed. Its record at `path` is removed when its group is empty.
  void add(std::string path, AgentRecord record);
  /// Returns whether a process of a killed agent of this resource may still exist.
  [[nodiscard]] bool has_processes(const std::string& resource) const;
  /// Sets the handler that the loop calls when all processes of an agent are gone.
  void on_gone(std::function<void()> handler) { on_gone_ = std::move(handler); }

 private:
  struct Agent {
    std::string path;
    AgentProcesses processes;
    bool needs_log_entry = false;
  };
  void kill_remaining();
  void poll_later();

  io::Timer timer_;
  Duration poll_interval_;
  std::vector<Agent> agents_;
  std::function<void()> on_gone_ = [] {};
};

}  // namespace relevo::resmgr
