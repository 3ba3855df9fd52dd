// Kills the agents that an earlier resource manager left running, and delays new operations on their resources until
// they are gone. Otherwise an old start could finish after the stop that was meant to undo it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "resmgr/controller/types.hpp"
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

/// Kills all recorded agents, and holds back the executor commands for their resources in the meantime.
class OrphanedAgents {
 public:
  using Release = std::function<void(const controller::ExecutorCommand&)>;
  using Fail = std::function<void(const executor::OperationResult&)>;

  /// Kills the agents that are recorded in `directory`. Construct it before this process starts any agent.
  ///
  /// `release` gets each held command when its resource is free. `fail` gets a timeout instead if the old agent is
  /// still there after the operation's own timeout, for example in uninterruptible sleep.
  OrphanedAgents(io::Loop& loop, const std::string& directory, Release release, Fail fail);

  /// Keeps the command and returns true if an old agent of its resource is still there.
  bool hold(const controller::ExecutorCommand& command);

 private:
  struct Orphan {
    std::string path;
    AgentProcesses processes;
    bool was_logged = false;
  };
  struct Held {
    controller::ExecutorCommand command;
    Instant since;
  };
  void kill_remaining();
  void release_held();
  [[nodiscard]] bool is_blocked(const controller::ExecutorCommand& command) const;

  io::Loop& loop_;
  Release release_;
  Fail fail_;
  io::Timer timer_;
  Duration poll_interval_ = std::chrono::milliseconds(2);
  std::vector<Orphan> orphans_;
  std::vector<Held> held_;
};

}  // namespace relevo::resmgr
