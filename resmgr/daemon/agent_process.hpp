// Prepares the process of a resource, fence or alert agent: adds the administrator's environment variables and resets
// the OOM score adjustment.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/note.hpp"
#include "common/io/fd.hpp"
#include "common/io/root.hpp"
#include "common/io/worker.hpp"
#include "resmgr/model/agent_variables.hpp"

namespace relevo::resmgr {

/// Reads the environment files for each agent run, so that a change needs no restart.
class AgentEnvironment {
 public:
  /// Reads the files once. `on_note` gets each warning about them once.
  AgentEnvironment(io::Loop& loop, io::Root root, std::function<void(Note)> on_note);
  /// Reads the files again on a thread, and then calls `done`. If the disk does not answer within 250 ms, `done` is
  /// called anyway, and the last known variables apply. Calls complete in order, and possibly before this returns.
  void refresh(std::function<void()> done);
  /// Adds the variables to `environment`. See model::add_agent_variables() for the precedence.
  void add_to(model::Environment& environment) const;

 private:
  enum class State : std::uint8_t { idle, reading, overdue };
  void finish_waiting();

  io::Root root_;
  std::function<void(Note)> on_note_;
  model::Environment variables_;
  std::vector<UserMessage> logged_warnings_;
  State state_ = State::idle;
  std::vector<std::function<void()>> waiting_;
  io::Timer patience_;
  io::Worker reader_;
};

/// Sets the OOM score adjustment of this process to 0 while the object lives. Hold one around a spawn.
///
/// A child inherits the adjustment, and posix_spawn() cannot change it. To change it after the spawn would miss the
/// processes that the child has forked by then.
class ScopedDefaultOomScore {
 public:
  ScopedDefaultOomScore();
  ~ScopedDefaultOomScore();
  ScopedDefaultOomScore(const ScopedDefaultOomScore&) = delete;
  ScopedDefaultOomScore& operator=(const ScopedDefaultOomScore&) = delete;

 private:
  io::Fd file_;
  std::string original_;  ///< empty if the adjustment was not changed
};

}  // namespace relevo::resmgr
