// Finds and preloads agents on worker threads. posix_spawn() blocks its caller until the kernel has read the program,
// so an agent on a stalled disk would otherwise stop the main loop.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "common/io/worker.hpp"
#include "resmgr/daemon/agent_files.hpp"

namespace relevo::resmgr {

/// Uses one thread for each agent that is being read, so an agent on a stalled disk delays only its own operations.
class AgentLoader {
 public:
  using Done = std::function<void(const AgentFile&)>;

  explicit AgentLoader(io::Loop& loop) : loop_(loop), next_turn_(loop) {}

  /// Calls `find` on a thread, preloads the file that it returns, and calls `done` on the loop.
  /// A request shares the result of an unfinished one with the same `name`.
  void load(const std::string& name, std::function<AgentFile()> find, Done done);

 private:
  struct Lookup {
    std::unique_ptr<io::Worker> worker;
    std::vector<Done> waiting;
  };
  void on_loaded(const std::string& name, const AgentFile& file);
  void deliver_next();

  io::Loop& loop_;
  std::map<std::string, Lookup> lookups_;
  std::unique_ptr<io::Worker> idle_worker_;
  std::deque<std::function<void()>> ready_;
  io::Timer next_turn_;
};

}  // namespace relevo::resmgr
