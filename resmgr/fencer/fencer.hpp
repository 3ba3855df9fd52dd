// Fencing one node: which device, on which node, in which order, and what became of it. A deterministic machine that
// runs nothing: whoever holds it has its calls carried out and hands the results in.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/rng.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/fencer/devices.hpp"

namespace relevo::fencer {

/// What a job is for.
enum class Purpose {
  /// Runs the order's action.
  fence,
  /// Succeeds only if every device of one level controls the target's power and reports it off. Changes nothing.
  check_power,
  /// Switches the target on again after a successful power check.
  restore_power,
};

struct Order {
  std::string target;                    ///< a node's name
  std::string action;                    ///< reboot, off, on
  std::chrono::milliseconds delay{0};    ///< priority-fencing-delay; negative: no delay of any kind
  std::chrono::milliseconds timeout{0};  ///< for each device; 0: stonith-timeout of the configuration
  WallTime at{};                         ///< by which rules with dates are read
  Purpose purpose = Purpose::fence;      ///< `action` and `delay` apply to Purpose::fence only
};

/// One run of a fence agent.
struct Call {
  std::string node;  ///< who runs it
  /// Class `stonith`, task list, status, off, on or reboot. Its transition key is the job's.
  executor::Operation operation;
};

struct Outcome {
  bool success = false;
  std::string devices;  ///< those that did it, separated by commas
  std::string node;     ///< who ran the last one
  std::string reason;   ///< why not; with a success: what went wrong on the way
};

class Job {
 public:
  /// `online`: the nodes that can run an agent. `key` names the job: results are told apart by it.
  Job(const cib::Document& document, Order order, const std::vector<std::string>& online, std::string key,
      std::uint64_t seed);

  [[nodiscard]] std::vector<Call> start(Instant now);
  /// Results that are not of the call that is out are ignored.
  [[nodiscard]] std::vector<Call> on_result(const std::string& node, const executor::OperationResult& result,
                                            Instant now);
  [[nodiscard]] std::vector<Call> on_node_lost(const std::string& node, Instant now);
  [[nodiscard]] std::vector<Call> on_time(Instant now);
  /// Returns whether withdraw() can undo what the job has done. A node's storage is only unfenced by the node itself.
  [[nodiscard]] bool can_withdraw() const { return !has_cut_off_storage_; }
  /// Ends the job without success, after switching on again the outlets of this level that it has switched off.
  [[nodiscard]] std::vector<Call> withdraw(Instant now);
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// Returns whether the job has emitted an `off` or `reboot` call. Until then, dropping the job cancels the fence.
  [[nodiscard]] bool has_sent_fence_call() const { return has_sent_fence_call_; }
  /// Nothing until it is over.
  [[nodiscard]] const std::optional<Outcome>& outcome() const { return outcome_; }

 private:
  /// One thing to be done with one device of the level.
  struct Step {
    std::size_t device = 0;
    std::string task;
    bool may_fail = false;  ///< switched on again after all are off: the target is fenced whatever comes of it
  };
  /// The call that is out.
  struct Run {
    std::string node, number;
    Instant gives_up_at;
  };

  void plan_fence(const Level& level);
  void plan_power_steps(const Level& level);
  std::vector<Call> enter_level(Instant now);
  std::vector<Call> leave_level(Instant now);
  std::vector<Call> enter_step(Instant now);
  std::vector<Call> next_step(Instant now);
  std::vector<Call> call(Instant now);
  std::vector<Call> on_power_status(const std::string& node, const executor::OperationResult& result, Instant now);
  std::vector<Call> on_unsupported(const std::string& reason, Instant now);
  std::vector<Call> on_failure(const std::string& reason, Instant now);
  std::vector<Call> fail_step(const std::string& reason, Instant now);
  void finish(bool success);
  /// Returns when the first attempt of an `off` or `reboot` with this device may begin.
  Instant end_of_delay(const Device& device, Instant now);
  [[nodiscard]] std::chrono::milliseconds timeout_of(const Parameters& parameters, const std::string& task) const;
  /// Returns how long a call may wait on its node behind calls for other targets.
  [[nodiscard]] Duration longest_queue_time(const Device& device, const Parameters& parameters) const;

  Order order_;
  std::string key_;
  Rng rng_;
  std::vector<Level> levels_;  ///< the first one is at work
  std::vector<Step> steps_;    ///< of that level; the first one is at work
  std::optional<Run> run_;
  std::optional<Instant> call_at_;  ///< when the next call is due, during a delay or the pause before a retry
  int calls_ = 0;                   ///< so far, by all steps
  int failures_ = 0;                ///< of the step at work
  bool list_failed_ = false;        ///< the current `status` replaces a `list` that failed
  bool level_failed_ = false;       ///< a step of the current level that may fail has failed
  bool has_sent_fence_call_ = false;
  bool has_cut_off_storage_ = false;
  bool is_withdrawn_ = false;
  Instant started_;
  Instant step_ends_;                      ///< no new attempt after that
  std::map<std::string, Instant> delays_;  ///< when the delay of each device ends
  std::vector<std::string> done_by_, reasons_;
  std::string last_node_;
  std::optional<Outcome> outcome_;
};

/// Some device may reach it. Whether it does is known only once it is asked.
[[nodiscard]] bool can_fence(const cib::Document& document, const std::string& target);

}  // namespace relevo::fencer
