// The state machine that fences one node. It decides which device is called, on which node and when.
// It is deterministic and runs no agent: its owner executes the returned calls and passes their results back.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/rng.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/fencer/signs_of_life.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/fence_devices/distrust.hpp"

namespace relevo::fencer {

/// What a job is for.
enum class Purpose {
  /// Runs the order's action.
  fence,
  /// Succeeds only if every device of the level that a fence would use controls the target's power and reports it off,
  /// and no other device reports it on. Changes nothing.
  check_power,
  /// Switches the target on again after a fence or a successful power check.
  restore_power,
  /// Succeeds only if every device that unfences the target, which is a member, reports it on. Changes nothing.
  check_access,
};

/// An unfencing that has failed, and whose agent may still run.
struct FailedUnfencing {
  std::chrono::seconds age{0};
  std::chrono::milliseconds timeout{0};  ///< applies to a device without `pcmk_on_timeout`
};

/// The request that a job carries out.
struct JobRequest {
  std::string target;                    ///< the name of the node to fence
  std::string action;                    ///< "reboot", "off" or "on"
  std::chrono::milliseconds delay{0};    ///< priority-fencing-delay; a negative value also disables the devices' delays
  std::chrono::milliseconds timeout{0};  ///< for each device; 0 selects stonith-timeout
  WallTime at{};                         ///< the time at which date rules in the configuration are evaluated
  Purpose purpose = Purpose::fence;      ///< `action` and `delay` apply to Purpose::fence only
  std::chrono::milliseconds self_fencing_timeout{0};  ///< the least timeout of a call for watchdog fencing
  std::optional<FailedUnfencing> failed_unfencing{};  ///< a storage device waits until that call has timed out
  std::chrono::milliseconds extra_delay{0};           ///< is added to `delay`; see Race::yielding_delay
  SignsOfLife signs{};                                ///< of the target, from before the job
  /// An administrator fences a running node, which shows whether a device works. Distrusted devices are then tried
  /// first. Any other job skips them.
  bool tests_devices = false;
  bool must_stop_target = false;  ///< skip the levels that leave the target running; see stops_target()
  /// The owner switches Outcome::outlets on, and kills a call that the job has abandoned. Only then can the job
  /// succeed before the power is back, or let the watchdog overlap a power device.
  bool owner_restores_power = false;
  /// The partition may lose its quorum with the target. The device then reboots it in one call, which needs no quorum
  /// to finish.
  bool needs_target_back = false;
  bool is_race_decided = false;  ///< see Race::is_decided
  /// For Purpose::restore_power: the devices to switch on. If it is empty, the job uses the first level that works.
  std::vector<std::string> outlets{};
};

/// Returns whether the level cuts the target's power or waits for its watchdog.
[[nodiscard]] bool stops_target(const Level& level);

/// Returns whether the administrator wants a node to stay off after this device has fenced it.
[[nodiscard]] bool stays_off(const Device& device);
/// Returns whether the task takes power or storage away from the target.
[[nodiscard]] inline bool is_fencing_task(const std::string& task) { return task == "off" || task == "reboot"; }

/// A job's finding about a device.
struct Finding {
  DeviceUse use;
  bool is_trusted = false;  ///< true if the device has ended the target's boot, false if the target contradicts that
};

/// One run of a fence agent.
struct Call {
  std::string node;  ///< the node that runs the agent
  /// The class is `stonith`, and the task is list, status, off, on or reboot. The transition key is the job's key.
  executor::Operation operation;
};

/// The final result of a job.
struct Outcome {
  bool success = false;
  std::string devices;       ///< the devices that succeeded, separated by commas
  std::string node;          ///< the node that ran the last successful device
  UserMessage reason;        ///< why the job failed; after a success, the errors that occurred before it
  bool self_fenced = false;  ///< the job succeeded, and its last level used only watchdog fencing
  bool is_cut_off = false;   ///< Purpose::check_access has failed, because a device reports the target off
  /// After a successful reboot: the devices that are or may be off, in the order in which to switch them on.
  std::vector<std::string> outlets{};
};

/// Tries the fencing levels of one target in order, until all devices of one level have succeeded.
///
/// The levels wait for one call at a time. Beside it, only a call for the watchdog can run; see overlap.cpp.
/// Each input function returns the calls to execute next.
/// A job reports success only after a device has confirmed the action. A timeout or a lost node never counts as
/// success, because the cluster starts the target's resources elsewhere as soon as the job has succeeded.
/// Neither does the answer of a power device while the target is still heard.
class Job {
 public:
  /// Selects the levels and devices from `document`. Later changes of the configuration do not affect the job.
  ///
  /// `online` lists the nodes that can run an agent. `key` must be unique, because it identifies the job's results.
  /// `seed` determines the random delay of `pcmk_delay_max`.
  Job(const cib::Document& document, JobRequest request, const std::vector<std::string>& online, std::string key,
      std::uint64_t seed);

  /// Starts the first level. If there is no usable device, the job fails at once.
  [[nodiscard]] std::vector<Call> start(Instant now);
  /// Processes the result of a call that ran on `node`. Ignores any result that is not for the outstanding call.
  [[nodiscard]] std::vector<Call> on_result(const std::string& node, const executor::OperationResult& result,
                                            Instant now);
  /// Stops using `node` to run agents. If the outstanding call ran there, it is repeated on another node.
  [[nodiscard]] std::vector<Call> on_node_lost(const std::string& node, Instant now);
  /// Issues a delayed call, or gives up on a call that has no result. The owner calls this at next_deadline().
  [[nodiscard]] std::vector<Call> on_time(Instant now);
  /// Processes a sign of life of the target.
  [[nodiscard]] std::vector<Call> on_sign(const SignOfLife& sign, Instant now);
  /// Records that the target has a new boot ID. That is better evidence of a reboot than any silence.
  [[nodiscard]] std::vector<Call> on_target_rebooted(Instant now);
  /// Returns the findings since the last call.
  [[nodiscard]] std::vector<Finding> take_findings() { return std::exchange(findings_, {}); }
  /// Returns whether withdraw() can undo the job. It cannot after a storage or fabric device has acted, because
  /// unfencing is a separate operation that normally runs on the target.
  [[nodiscard]] bool can_withdraw() const { return !has_cut_off_storage_; }
  /// Aborts the job. It switches on the outlets of the current level that it has switched off, and then fails.
  [[nodiscard]] std::vector<Call> withdraw(Instant now);
  /// Makes the watchdog wait for its turn. A call for it that has overlapped a power level no longer counts.
  void forbid_overlap() { overlap_ = {.is_over = true}; }
  /// Returns whether the job still waits for the result of this call.
  [[nodiscard]] bool awaits(const Call& call) const;
  /// Returns whether this is the call that overlaps a power level.
  [[nodiscard]] bool overlaps(const Call& call) const;
  /// Returns when on_time() must be called next.
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// Returns whether the job has emitted an `off` or `reboot` call. Until then, dropping the job cancels the fence.
  [[nodiscard]] bool has_sent_fence_call() const { return has_sent_fence_call_; }
  /// Returns whether a device of the current level has succeeded.
  [[nodiscard]] bool has_partial_success() const { return !done_by_.empty(); }
  /// Returns the result, or nothing while the job is running.
  [[nodiscard]] const std::optional<Outcome>& outcome() const { return outcome_; }

 private:
  /// One action on one device of the current level.
  struct Step {
    std::size_t device = 0;  ///< an index into the level
    std::string task;
    bool may_fail = false;       ///< true for an `on` that restores power; its failure does not abort the level
    bool begins_reboot = false;  ///< an `off` in place of `reboot`, which the executor may refuse
  };
  /// An outstanding call.
  struct Run {
    std::string node, number;
    Instant deadline;
    /// Returns whether this is the run of that call. The number rejects a call that the job has given up on.
    [[nodiscard]] bool matches(const std::string& runner, const executor::Operation& operation) const;
  };
  /// The call for the watchdog beside a power level.
  struct Overlap {
    std::optional<Instant> begins{};
    std::optional<Run> run{};
    std::string device{};
    bool is_over = false;
  };

  // ---- overlap.cpp
  /// Returns the device that may overlap the current level, or null.
  [[nodiscard]] const Device* overlapping_device() const;
  /// Sets when the overlap begins. The current step may call its device at `step_begins`.
  void plan_overlap(Instant step_begins);
  std::vector<Call> advance_overlap(Instant now);
  void on_overlap_result(const executor::OperationResult& result, Instant now);

  // ---- outlets.cpp
  /// Returns whether the owner of the job sends the `on` for this level.
  [[nodiscard]] bool can_defer_power_on(const Level& level) const;
  /// Replaces the levels with one that has the devices in JobRequest::outlets.
  void select_outlets();
  /// Updates `outlets_` for a call of the current step, or for its result.
  void note_outlet_call();
  void note_outlet_result(const executor::OperationResult& result);
  /// Replaces the steps with an `on` for each device of the current level that has succeeded.
  void plan_undo();

  // ---- fencer.cpp and claims.cpp
  /// Removes the levels with a distrusted device, or moves them to the front for a test.
  void apply_distrust();
  /// Returns whether the job is about the power of a lost node.
  [[nodiscard]] bool is_about_power() const;
  /// Returns whether the result is for the current step's device and action.
  [[nodiscard]] bool is_for_current_step(const std::string& node, const executor::Operation& operation) const;
  /// Fills `steps_` for Purpose::fence.
  void plan_fence(const Level& level);
  /// Fills `steps_` for all other purposes.
  void plan_power_steps(const Level& level);
  std::vector<Call> enter_level(Instant now);
  std::vector<Call> leave_level(Instant now);
  /// Continues after the last step of a level has succeeded.
  std::vector<Call> complete_level(Instant now);
  /// Accepts the level, fails it, or keeps waiting, as the target's signs of life require.
  std::vector<Call> examine_claim(Instant now);
  std::vector<Call> accept_level(Instant now);
  /// Returns the devices of the current level that cut the power.
  [[nodiscard]] std::vector<DeviceUse> power_devices() const;
  /// Keeps the proof of the current level, and replaces the later levels with one level for each of their power
  /// devices.
  std::vector<Call> ask_other_devices(Instant now);
  /// Ends a power check without a proof.
  std::vector<Call> fail_power_check();
  std::vector<Call> enter_step(Instant now);
  std::vector<Call> next_step(Instant now);
  /// Issues the next attempt of the current step.
  std::vector<Call> call(Instant now);
  /// Returns a call that must end by `ends`, and stores its run.
  Call make_call(const Device& device, const Runner& runner, const Step& step, Instant ends, std::optional<Run>& run,
                 Instant now);
  std::vector<Call> advance_steps(Instant now);
  /// Returns the task with which watchdog fencing carries out the request.
  [[nodiscard]] std::string self_fencing_task(const Device& device) const;
  std::vector<Call> on_power_status(const std::string& node, const executor::OperationResult& result, Instant now);
  std::vector<Call> on_unsupported(const UserMessage& reason, Instant now);
  std::vector<Call> repeat_refused_call(Duration timeout, Instant now);
  /// Handles a failed attempt: schedules a retry, falls back from `list` to `status`, or fails the step.
  std::vector<Call> on_failure(const UserMessage& reason, Instant now);
  /// Records the reason and continues with the next level, or with the next step if this one may fail.
  std::vector<Call> fail_step(const UserMessage& reason, Instant now);
  void finish(bool success);
  /// Returns when the first attempt of an `off` or `reboot` with this device may begin.
  Instant end_of_delay(const Device& device, Instant now);
  [[nodiscard]] std::chrono::milliseconds timeout_of(const Parameters& parameters, const std::string& task) const;
  /// Returns how long a call may wait on its node behind calls for other targets.
  [[nodiscard]] Duration longest_queue_time(const Device& device, const Parameters& parameters) const;

  JobRequest request_;
  std::string key_;
  Rng rng_;
  std::vector<Level> levels_;  ///< the remaining levels; the first is the current one
  std::vector<Step> steps_;    ///< the remaining steps of the current level; the first is the current one
  std::optional<Run> run_;
  Overlap overlap_;
  std::vector<std::string> outlets_;  ///< see Outcome::outlets
  bool defers_power_on_ = false;      ///< the current level ends with its `off`, although the action is a reboot
  bool is_level_refuted_ = false;     ///< the target was heard after that `off`, which the remaining steps undo
  std::optional<Instant> call_at_;    ///< when the next call is due, during a delay or the pause before a retry
  int calls_ = 0;                     ///< the number of calls that the job has issued
  int failures_ = 0;                  ///< the failed attempts of the current step
  bool list_failed_ = false;          ///< the current `status` replaces a `list` that failed
  bool level_failed_ = false;         ///< a step of the current level that may fail has failed
  bool has_sent_fence_call_ = false;
  bool has_cut_off_storage_ = false;
  bool is_withdrawn_ = false;
  Instant started_;
  std::optional<Instant> unfencing_ends_;  ///< the current step must not call its device earlier
  Instant step_ends_;                      ///< the end of the current step's timeout
  std::map<std::string, Instant> delays_;  ///< when the delay of each device ends
  std::vector<std::string> done_by_;       ///< the devices of the current level that have succeeded
  std::vector<UserMessage> reasons_;       ///< all errors so far
  std::string last_node_;
  std::optional<Instant> level_called_at_;  ///< when the current level made its first call that claims anything
  std::optional<PowerClaim> claim_;         ///< of the current level, while it is compared with the signs of life
  std::optional<Instant> claim_due_;        ///< when it is examined again
  bool has_target_rebooted_ = false;
  bool is_confirming_silence_ = false;  ///< see examine_claim()
  std::vector<Finding> findings_;
  std::optional<Outcome> outcome_;
  std::optional<Outcome> proof_;  ///< the result of a power check, unless one of the remaining devices reports "on"
};

}  // namespace relevo::fencer
