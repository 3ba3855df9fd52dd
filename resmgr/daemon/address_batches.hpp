// Runs the operations of virtual IPs in batches, with the code of the built-in IPaddr2 but without its process.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "common/io/worker.hpp"
#include "resmgr/executor/core.hpp"

namespace relevo::resmgr {

class AgentEnvironment;

/// Returns false if the environment files set a default for a parameter that only IPaddr2's own process can handle.
[[nodiscard]] bool has_batchable_defaults(const AgentEnvironment& environment);

/// One batch runs at a time, and the operations that arrive meanwhile form the next one. A stop can therefore never
/// overtake a start that has timed out. The batches run on a thread, because listing the routes of a router can take
/// longer than a lease.
class AddressBatches {
 public:
  using OnDone = std::function<void(std::vector<executor::ChildDone>)>;

  /// `variables` are given to every operation, together with the parameter defaults in `environment`.
  AddressBatches(io::Loop& loop, std::map<std::string, std::string> variables, AgentEnvironment& environment,
                 OnDone on_done);

  /// Queues a run. `on_done` gets exactly one result for it, in a later turn of the loop.
  void add(executor::Spawn spawn);
  /// Makes a run end as if a signal had killed its agent. It ignores unknown tokens.
  void kill(executor::RunToken token);
  /// Kills the starts that have not touched the host yet, and returns their resources.
  [[nodiscard]] std::vector<std::string> kill_waiting_starts();

 private:
  struct Run;
  struct Batch;
  struct ThreadState;
  void schedule(Instant when);
  void begin_batch();
  void end_batch(Batch& batch);
  void count_time();
  void time_out();

  io::Loop& loop_;
  std::map<std::string, std::string> variables_;
  AgentEnvironment& environment_;
  OnDone on_done_;
  std::map<executor::RunToken, std::shared_ptr<Run>> runs_;  ///< those without a result
  std::shared_ptr<ThreadState> thread_state_;                ///< only the thread uses it
  bool is_running_ = false;
  Instant next_batch_ = Instant::max();
  io::Timer batch_timer_, timeout_timer_;
  io::Worker worker_;
};

}  // namespace relevo::resmgr
