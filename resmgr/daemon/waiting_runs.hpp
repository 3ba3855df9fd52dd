// Holds the runs that the executor has ordered, until their agents may be started.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "resmgr/daemon/run_conditions.hpp"
#include "resmgr/executor/core.hpp"

namespace relevo::resmgr {

/// A run waits for these things, in this order:
/// 1. The processes of the resource's killed agents are gone.
/// 2. For a start, the resource is in the list of active resources on the disk.
/// 3. For a start of a virtual IP, the host of a lost node no longer has the address.
/// 4. The agent's files have been read.
///
/// A run that times out or is dropped while it waits is never started afterward.
class WaitingRuns {
 public:
  /// Gets a run that waits only for its files. It must call take() when it has them.
  using OnReady = std::function<void(const executor::Spawn&)>;
  using OnTimeout = std::function<void(executor::ChildDone)>;

  WaitingRuns(io::Loop& loop, RunConditions conditions, OnReady on_ready, OnTimeout on_timeout);

  /// Adds a run. `on_ready` may be called before this returns.
  void add(executor::Spawn spawn);
  /// Checks the conditions of all runs again.
  void check_conditions();
  /// Removes a run and returns it with the remainder of its timeout. Returns nothing if it must not start any more.
  [[nodiscard]] std::optional<executor::Spawn> take(executor::RunToken token);
  /// Removes a run. Returns false if it was not waiting.
  bool drop(executor::RunToken token) { return runs_.erase(token) > 0; }
  /// Returns the resources whose start is waiting.
  [[nodiscard]] std::vector<std::string> starting_resources() const;
  /// Returns whether a start of the resource is waiting for one of the conditions.
  [[nodiscard]] bool is_start_blocked(const std::string& resource) const;

 private:
  enum class Stage : std::uint8_t { killed_agent, record, address, files };
  struct Run {
    executor::Spawn spawn;
    Instant added, stage_began;
    io::Timer timer;
    Stage stage = Stage::killed_agent;
    Instant deadline = Instant::max();
  };
  void advance(executor::RunToken token);
  void enter(Run& run, Stage stage, Duration limit);
  void time_out(executor::RunToken token);

  io::Loop& loop_;
  RunConditions conditions_;
  OnReady on_ready_;
  OnTimeout on_timeout_;
  std::map<executor::RunToken, Run> runs_;
};

}  // namespace relevo::resmgr
