// Runs a fencing job. A job consists of levels, a level of steps, and a step of attempts.
// levels.cpp selects the levels. docs/internals/fence-agents.md, "Fencing jobs", lists the rules.
#include "resmgr/fencer/fencer.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/general.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/fencer/delays.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::fencer {
namespace {

using executor::OperationResult;
using model::OpStatus;
using std::chrono::milliseconds;

/// The time that a call and its result may spend between the nodes.
constexpr std::chrono::seconds transit_time{30};
/// A device that accepts one session needs a moment to close the previous one.
constexpr std::chrono::seconds retry_pause{1};
/// A slower power check is of no use, because the node is being fenced by then.
constexpr std::chrono::seconds power_check_timeout{10};
/// The minimum timeout of a call. No retry is started if less time remains.
constexpr std::chrono::seconds shortest_attempt{1};

/// Returns whether the task only queries the device.
bool is_query(const std::string& task) { return task == "list" || task == "status"; }

/// Returns the executor's name for the purpose of a call. It decides which devices the executor refuses.
std::string_view purpose_of(const JobRequest& request, const std::string& task) {
  if (request.purpose == Purpose::check_power) return model::call_purpose::check_power;
  if (request.purpose == Purpose::restore_power && request.outlets.empty()) return model::call_purpose::restore_power;
  return task == "on" && request.action != "on" ? model::call_purpose::complete_reboot : std::string_view();
}

milliseconds time_option(const Parameters& parameters, const std::string& name, milliseconds fallback) {
  const auto it = parameters.find(name);
  return it == parameters.end() ? fallback : parse_duration(it->second).value_or(fallback);
}

/// Returns the maximum number of attempts, including the first one (`pcmk_TASK_retries`).
/// An `off` that begins a reboot has those of the reboot, unless it has its own.
int attempts_of(const Parameters& parameters, const std::string& task, bool begins_reboot) {
  auto name = "pcmk_" + task + "_retries";
  if (begins_reboot && !parameters.contains(name)) name = "pcmk_reboot_retries";
  return static_cast<int>(std::clamp<std::int64_t>(parse_int(option(parameters, name)).value_or(2), 1, 100));
}

/// Returns why a call failed.
UserMessage failure_cause(const OperationResult& result) {
  return result.exit_reason.empty() ? msg::fencing::call_result(result.rc) : result.exit_reason;
}

/// Returns whether the configured delays differ between two nodes that fence each other.
bool delay_decides_race(const JobRequest& request, const Parameters& parameters) {
  const auto base = option(parameters, "pcmk_delay_base");
  const bool is_per_node = !base.empty() && !parse_duration(base);
  return request.is_race_decided || request.delay.count() != 0 || is_per_node ||
         time_option(parameters, "pcmk_delay_max", {}).count() > 0;
}

/// Removes `node` from the nodes that may run the device.
void remove_runner(Device& device, const std::string& node) {
  std::erase_if(device.runners, [&](const Runner& runner) { return runner.node == node; });
}

}  // namespace

bool stays_off(const Device& device) {
  return !device.runners.empty() && model::agent_action(device.runners.front().parameters, "reboot") == "off";
}

bool stops_target(const Level& level) {
  return std::ranges::any_of(level, [](const Device& device) { return cuts_power(device) || device.self_fencing; });
}

Job::Job(const cib::Document& document, JobRequest request, const std::vector<std::string>& online, std::string key,
         std::uint64_t seed)
    : request_(std::move(request)), key_(std::move(key)), rng_(seed) {
  FenceTarget fence_target{request_.target, !is_about_power() && request_.action == "on", online};
  // The target of a power check or of a power-on is unreachable, so it cannot run the agent.
  if (is_about_power())
    std::erase_if(fence_target.online,
                  [&](const std::string& node) { return equals_ignoring_case(node, request_.target); });
  auto selection = fencing_levels_for(document, fence_target, request_.at);
  levels_ = std::move(selection.levels);
  reasons_ = std::move(selection.reasons);
  // If the target has a device, the error message omits the devices that serve only other nodes.
  if (!levels_.empty())
    std::erase_if(reasons_, [](const UserMessage& reason) { return reason.is(msg::fencing::target_not_in_host_list); });
  if (request_.must_stop_target) std::erase_if(levels_, [](const Level& level) { return !stops_target(level); });
  if (!request_.outlets.empty())
    select_outlets();
  else if (request_.action != "on")
    apply_distrust();
  // Without an unfencing device, the selection has the devices that would power the target on. There is nothing to ask.
  if (request_.purpose == Purpose::check_access && !levels_.empty() &&
      !std::ranges::all_of(levels_.front(), &Device::unfences))
    levels_ = {Level{}};
  if (request_.timeout.count() <= 0)
    request_.timeout = std::chrono::duration_cast<milliseconds>(cib::duration_option(document, "stonith-timeout"));
}

bool Job::is_about_power() const {
  return request_.purpose == Purpose::check_power || request_.purpose == Purpose::restore_power;
}

std::vector<Call> Job::start(Instant now) {
  started_ = now;
  return enter_level(now);
}

void Job::plan_fence(const Level& level) {
  const bool reboots = request_.action == "reboot";
  // With redundant power supplies, all outlets must be off before the first is switched on again. A `reboot` of one
  // outlet after the other would succeed although the node never lost power.
  defers_power_on_ = reboots && can_defer_power_on(level);
  const bool off_then_on = defers_power_on_ || (reboots && level.size() > 1);
  for (std::size_t d = 0; d < level.size(); ++d) {
    if (level[d].self_fencing) {
      steps_.push_back({d, self_fencing_task(level[d])});
      continue;
    }
    // If the configuration does not say that the device can fence the target, the device is asked first.
    if (level[d].host_check != Device::HostCheck::known)
      steps_.push_back({d, level[d].host_check == Device::HostCheck::dynamic_list ? "list" : "status"});
    // A node that is cut off from its storage keeps running. It is unfenced only when it has joined again.
    const bool has_own_action =
        !level[d].runners.empty() && model::agent_action(level[d].runners.front().parameters, "reboot") != "reboot";
    const bool only_off = reboots && level[d].unfences && !has_own_action;
    steps_.push_back(
        {d, off_then_on || only_off ? "off" : request_.action, false, defers_power_on_ && level.size() == 1});
  }
  if (defers_power_on_) return;
  // The target is fenced once all devices are off. A failure to switch it on again therefore does not fail the level.
  for (std::size_t d = 0; off_then_on && d < level.size(); ++d)
    if (!level[d].unfences && !level[d].self_fencing && !stays_off(level[d])) steps_.push_back({d, "on", true});
}

/// A node that has switched itself off could not be switched on again, so it never gets `off` in place of a reboot.
std::string Job::self_fencing_task(const Device& device) const { return stays_off(device) ? "off" : request_.action; }

void Job::plan_power_steps(const Level& level) {
  for (std::size_t d = 0; d < level.size(); ++d) {
    // Some agents report an unknown plug as off, so a device that names no nodes must first list the target.
    if (level[d].host_check == Device::HostCheck::dynamic_list) steps_.push_back({d, "list"});
    if (request_.purpose != Purpose::restore_power)
      steps_.push_back({d, "status"});
    else if (!stays_off(level[d]))
      steps_.push_back({d, "on", true});
  }
}

std::vector<Call> Job::enter_level(Instant now) {
  steps_.clear();
  done_by_.clear();
  level_called_at_.reset();
  list_failed_ = level_failed_ = defers_power_on_ = is_level_refuted_ = false;
  while (is_about_power() && !levels_.empty()) {
    // A storage or fabric device says nothing about power, so a level that contains one cannot prove a power loss.
    // Such a level is not used to restore power either: its `on` would give the node its storage back.
    const auto& level = levels_.front();
    const auto storage =
        std::find_if(level.begin(), level.end(), [](const Device& d) { return d.unfences || d.self_fencing; });
    if (storage == level.end()) break;
    reasons_.push_back(msg::fencing::no_power_control(storage->id));
    if (request_.purpose == Purpose::check_power) return fail_power_check();
    levels_.erase(levels_.begin());
  }
  // A device has accepted the target, so the watchdog does not apply to it unless the configuration says so.
  if (has_sent_fence_call_ && !levels_.empty() && std::ranges::any_of(levels_.front(), &Device::is_fallback))
    levels_.erase(levels_.begin());
  if (levels_.empty() && proof_) {
    outcome_ = proof_;
    return {};
  }
  if (levels_.empty()) {
    if (reasons_.empty()) reasons_.push_back(msg::fencing::no_devices());
    finish(false);
    return {};
  }
  if (request_.purpose == Purpose::fence)
    plan_fence(levels_.front());
  else
    plan_power_steps(levels_.front());
  return enter_step(now);
}

std::vector<Call> Job::leave_level(Instant now) {
  levels_.erase(levels_.begin());
  return enter_level(now);
}

std::vector<Call> Job::ask_other_devices(Instant now) {
  RELEVO_ASSERT(done_by_.size() == levels_.front().size(), "rule P1: only {} of {} devices have reported off",
                done_by_.size(), levels_.front().size());
  proof_ = Outcome{true, join(done_by_, ","), last_node_, join_messages(reasons_, "; ")};
  std::vector<std::string> asked = done_by_;
  for (auto& level : std::exchange(levels_, {}))
    for (auto& device : level) {
      if (device.unfences || device.self_fencing || std::ranges::count(asked, device.id) > 0) continue;
      asked.push_back(device.id);
      levels_.push_back({std::move(device)});
    }
  return enter_level(now);
}

std::vector<Call> Job::accept_level(Instant now) {
  if (request_.purpose == Purpose::check_power) return ask_other_devices(now);
  finish(!is_withdrawn_);
  return {};
}

std::vector<Call> Job::fail_power_check() {
  finish(false);
  return {};
}

std::vector<Call> Job::enter_step(Instant now) {
  call_at_.reset();
  if (steps_.empty()) {
    // A failed `on` is harmless after a fence. When restoring power is the whole purpose, the next level is tried.
    if (request_.purpose == Purpose::restore_power && level_failed_) return leave_level(now);
    return proof_ || is_level_refuted_ ? leave_level(now) : complete_level(now);
  }
  const auto& step = steps_.front();
  const auto& device = levels_.front()[step.device];
  failures_ = 0;
  if (device.runners.empty()) return fail_step(msg::fencing::no_node_left(), now);
  // Only `off` and `reboot` are delayed, and the timeout starts after the delay. No call is issued during the delay,
  // so the fence can still be canceled safely.
  auto begins = is_fencing_task(step.task) ? std::max(now, end_of_delay(device, now)) : now;
  // The `off` of a killed agent can take effect late, and the outlet must then stay off for `power_wait`.
  if (request_.purpose == Purpose::restore_power && request_.delay.count() > 0)
    begins = std::max(
        now, started_ + std::max(request_.delay, time_option(device.runners.front().parameters, "power_wait", {})));
  // Rule P9 in docs/internals/safety.md. An `on` that takes effect after the `off` would undo the fence.
  unfencing_ends_ = {};
  if (const auto& failed = request_.failed_unfencing; failed && device.unfences && is_fencing_task(step.task)) {
    const auto timeout = time_option(device.runners.front().parameters, "pcmk_on_timeout", failed->timeout);
    unfencing_ends_ = started_ + timeout - failed->age;
    begins = std::max(begins, *unfencing_ends_);
  }
  step_ends_ = begins + timeout_of(device.runners.front().parameters, step.task);
  if (device.self_fencing) step_ends_ = std::max(step_ends_, begins + request_.self_fencing_timeout);
  // The turn of the watchdog has come while its call is running. A second call would begin its wait again.
  if (overlap_.run && overlap_.device == device.id) {
    run_ = overlap_.run;
    forbid_overlap();
    return {};
  }
  plan_overlap(begins);
  if (begins == now) return call(now);
  call_at_ = begins;
  return {};
}

std::vector<Call> Job::next_step(Instant now) {
  steps_.erase(steps_.begin());
  return enter_step(now);
}

/// The delays decide which of two nodes survives when each tries to fence the other.
Instant Job::end_of_delay(const Device& device, Instant now) {
  if (request_.delay.count() < 0) return now;
  // Each device is delayed once, even if it appears in several levels or falls back from `reboot` to `off`.
  if (const auto known = delays_.find(device.id); known != delays_.end()) return known->second;
  const auto [least, most] = delay_range(device.runners.front().parameters, request_.target);
  const auto base = least < most ? milliseconds(rng_.between(least.count(), most.count())) : most;
  // The order's delay applies once. The first delay includes the time that `list` and `status` have taken.
  const auto ends = (delays_.empty() ? started_ + request_.delay + request_.extra_delay : now) + base;
  return delays_[device.id] = ends;
}

milliseconds Job::timeout_of(const Parameters& parameters, const std::string& task) const {
  auto timeout = request_.timeout;
  if (request_.purpose == Purpose::check_power) timeout = std::min<milliseconds>(timeout, power_check_timeout);
  // An `off` or `on` in place of a reboot gets the reboot's time unless it has its own.
  const bool replaces_reboot =
      request_.action == "reboot" && (task == "off" || (task == "on" && !request_.outlets.empty()));
  if (replaces_reboot) timeout = time_option(parameters, "pcmk_reboot_timeout", timeout);
  return time_option(parameters, "pcmk_" + task + "_timeout", timeout);
}

Duration Job::longest_queue_time(const Device& device, const Parameters& parameters) const {
  if (request_.purpose == Purpose::check_power) return {};
  // The queue is first in, first out, and each other target has at most one call in it.
  auto longest = request_.timeout;
  for (const auto* task : {"reboot", "off", "on", "list", "status"})
    longest = std::max(longest, timeout_of(parameters, task));
  return longest * static_cast<std::int64_t>(device.other_targets / model::action_limit(parameters));
}

std::vector<Call> Job::call(Instant now) {
  call_at_.reset();
  const auto& step = steps_.front();
  const auto& device = levels_.front()[step.device];
  if (device.runners.empty()) return fail_step(msg::fencing::no_node_left(), now);
  RELEVO_ASSERT(!unfencing_ends_ || now >= *unfencing_ends_, "rule P9: {} is called while an unfencing may still run",
                device.id);
  // Each retry uses the next node, because the device may be reachable from some nodes only.
  const auto& runner = device.runners[static_cast<std::size_t>(failures_) % device.runners.size()];
  const bool makes_claim = request_.purpose == Purpose::fence ? is_fencing_task(step.task) : step.task == "status";
  if (makes_claim && !level_called_at_) level_called_at_ = now;
  note_outlet_call();
  return {make_call(device, runner, step, step_ends_, run_, now)};
}

Call Job::make_call(const Device& device, const Runner& runner, const Step& step, Instant ends, std::optional<Run>& run,
                    Instant now) {
  executor::Operation operation;
  operation.resource = device.id;
  operation.klass = "stonith";
  operation.type = device.type;
  operation.task = step.task;
  operation.parameters = runner.parameters;
  operation.timeout = std::chrono::ceil<milliseconds>(std::max<Duration>(ends - now, shortest_attempt));
  operation.transition_key = key_;
  // The executing node enforces the timeout. The job's own deadline only covers a result that never arrives.
  run = Run{runner.node, std::to_string(++calls_),
            now + longest_queue_time(device, runner.parameters) + operation.timeout + transit_time};
  operation.meta = {{"target", request_.target}, {"port", device.port}, {"call", run->number}};
  const auto purpose = step.begins_reboot ? model::call_purpose::begin_reboot : purpose_of(request_, step.task);
  if (!purpose.empty()) operation.meta["purpose"] = purpose;
  // The executor accepts the power status of a shared device only if the call selects the target by its plug.
  if (is_about_power() && device.shared) operation.meta["shared"] = "true";
  if (device.self_fencing)
    operation.meta[model::self_fencing_mark] =
        delay_decides_race(request_, runner.parameters) ? model::self_fencing_delayed : "true";
  has_sent_fence_call_ = has_sent_fence_call_ || is_fencing_task(step.task);
  return {runner.node, std::move(operation)};
}

bool Job::Run::matches(const std::string& runner, const executor::Operation& operation) const {
  return runner == node && model::value_in(operation.meta, "call") == number;
}

bool Job::awaits(const Call& call) const {
  return !outcome_ && (overlaps(call) || (run_ && run_->matches(call.node, call.operation)));
}

bool Job::is_for_current_step(const std::string& node, const executor::Operation& operation) const {
  if (outcome_ || steps_.empty() || operation.transition_key != key_) return false;
  const auto& device = levels_.front()[steps_.front().device];
  return operation.resource == device.id && operation.task == steps_.front().task &&
         std::ranges::any_of(device.runners, [&](const Runner& runner) {
           return runner.node == node && runner.parameters == operation.parameters;
         });
}

std::vector<Call> Job::on_result(const std::string& node, const OperationResult& result, Instant now) {
  const auto& operation = result.operation;
  // A job that replaces a dropped one has the same key and numbers, and the old call may still be running. Its result
  // counts only if it is for the same action. Otherwise it could be taken for the success of another device.
  if (!outcome_ && operation.transition_key == key_ && operation.resource == overlap_.device &&
      overlaps({node, operation})) {
    on_overlap_result(result, now);
    return {};
  }
  if (!is_for_current_step(node, operation)) return {};
  const bool is_awaited = run_ && run_->matches(node, operation);
  // After the failure of such an old call, the job's own call can succeed before the retry. That would fence twice.
  const bool replaces_retry = !run_ && failures_ > 0 && is_fencing_task(result.operation.task) &&
                              result.status == OpStatus::done && result.rc == model::ocf_ok;
  if (!is_awaited && !replaces_retry) return {};
  run_.reset();
  step_ends_ += result.queue_time;  // waiting behind pcmk_action_limit does not use up the timeout
  note_outlet_result(result);
  const auto step = steps_.front();
  auto& device = levels_.front()[step.device];
  const auto reason = msg::fencing::call_failed(step.task, node, failure_cause(result));
  if (result.status == OpStatus::not_installed) {
    // The agent is missing on that node only. The device was not contacted, so this does not count as an attempt.
    remove_runner(device, node);
    if (device.runners.empty()) return fail_step(reason, now);
    return call(now);
  }
  if (result.exit_reason.is(msg::controller::fence_call_stale))
    return repeat_refused_call(result.operation.timeout, now);
  if (result.status == OpStatus::not_supported) return on_unsupported(result.exit_reason, now);
  if (result.status == OpStatus::cancelled && device.self_fencing) return fail_step(reason, now);
  const bool ended = result.status == OpStatus::done;
  if (ended && request_.purpose == Purpose::check_power && step.task == "status")
    return on_power_status(node, result, now);
  if (ended && request_.purpose == Purpose::check_access && step.task == "status" &&
      result.rc == model::ocf_not_running) {
    outcome_ = Outcome{};
    outcome_->reason = msg::general::context(device.id, msg::fencing::target_cut_off());
    outcome_->is_cut_off = true;
    return {};
  }
  // "Not running" means that `list` does not contain the target, or that `status` reports it off.
  // During a fence, `status` only tests whether the device knows the target. Both "on" and "off" show that it does.
  if (ended && (result.rc == model::ocf_ok || (step.task == "status" && result.rc == model::ocf_not_running))) {
    if (!is_query(step.task)) {
      last_node_ = node;
      has_cut_off_storage_ = has_cut_off_storage_ || device.unfences;
      if (!step.may_fail || request_.purpose == Purpose::restore_power) done_by_.push_back(device.id);
    }
    return next_step(now);
  }
  if (ended && step.task == "list" && result.rc == model::ocf_not_running) {
    if (request_.purpose != Purpose::check_power) return fail_step(msg::fencing::target_not_listed(), now);
    // A fence would skip this level too, so the next one may give the proof.
    reasons_.push_back(msg::general::context(device.id, msg::fencing::target_not_listed()));
    return leave_level(now);
  }
  return on_failure(reason, now);
}

/// Repeats a call that a node refused because its quorum was uncertain. The device was not contacted, so the refusal
/// does not count toward the attempts or the timeout. The call goes to the next node, because an overloaded node could
/// refuse every time.
std::vector<Call> Job::repeat_refused_call(Duration timeout, Instant now) {
  auto& runners = levels_.front()[steps_.front().device].runners;
  std::ranges::rotate(runners, runners.begin() + 1);
  call_at_ = now + retry_pause;
  step_ends_ = *call_at_ + timeout;
  return {};
}

std::vector<Call> Job::on_power_status(const std::string& node, const OperationResult& result, Instant now) {
  if (result.rc == model::ocf_ok) {
    proof_.reset();  // Rule P1 in docs/internals/safety.md: any "on" cancels the proof.
    return fail_step(msg::fencing::target_powered_on(), now);
  }
  // A wrong proof would run resources twice. The result code is not enough, because an executor of an earlier release
  // reports every exit code 2 as "off". Only the mark shows that the executor has validated the device and its output.
  if (result.rc != model::ocf_not_running || !result.operation.meta.contains(model::power_off_mark))
    return fail_step(msg::fencing::call_failed("status", node, failure_cause(result)), now);
  last_node_ = node;
  done_by_.push_back(levels_.front()[steps_.front().device].id);
  return next_step(now);
}

std::vector<Call> Job::on_failure(const UserMessage& reason, Instant now) {
  // A power check is not retried here. The controller repeats the whole check, and fences the node if none succeeds.
  if (request_.purpose == Purpose::check_power) return fail_step(reason, now);
  auto& step = steps_.front();
  const auto& device = levels_.front()[step.device];
  const auto& parameters = device.runners.front().parameters;
  // All attempts of a step share one timeout.
  if (++failures_ < attempts_of(parameters, step.task, step.begins_reboot) &&
      now + retry_pause + shortest_attempt <= step_ends_) {
    call_at_ = now + retry_pause;
    return {};
  }
  // An account may be allowed to switch a machine but not to list all machines. A failed `list` therefore falls back
  // to `status`, unless the administrator has chosen the method with pcmk_host_check.
  if (step.task == "list" && request_.purpose == Purpose::fence && !parameters.contains("pcmk_host_check")) {
    reasons_.push_back(msg::general::context(device.id, reason));
    list_failed_ = true;
    step.task = "status";
    return enter_step(now);
  }
  return fail_step(reason, now);
}

/// Handles an action that the agent lacks or the executor refuses, by using a substitute where one exists.
std::vector<Call> Job::on_unsupported(const UserMessage& reason, Instant now) {
  auto& step = steps_.front();
  // A level can have a device that switches nothing, such as fence_kdump. Repeating its `on` would never succeed.
  if (!request_.outlets.empty()) return next_step(now);
  if (request_.purpose != Purpose::fence) return fail_step(reason, now);
  // Two steps are skipped. A refused `on` after a reboot belongs to a storage device, which must stay off. An agent
  // with neither `list` nor `status` is assumed to reach every node. That is safe, because its `off` or `reboot` must
  // still succeed. The assumption does not apply to an agent that has `list` and failed to run it.
  if (step.may_fail || (step.task == "status" && !list_failed_)) return next_step(now);
  if (step.task == "list") {
    step.task = "status";
  } else if (std::exchange(step.begins_reboot, false)) {
    step.task = "reboot";
    defers_power_on_ = false;
  } else if (step.task == "reboot") {
    step.task = "off";  // no `on` follows: an agent without `reboot` cuts off the storage of a node that keeps running
  } else {
    return fail_step(reason, now);
  }
  return enter_step(now);
}

std::vector<Call> Job::fail_step(const UserMessage& reason, Instant now) {
  call_at_.reset();
  const auto& step = steps_.front();
  reasons_.push_back(msg::general::context(levels_.front()[step.device].id, reason));
  // Rule P1: a fence could still succeed with this level, so a later level must not give the proof in its place.
  if (request_.purpose == Purpose::check_power && !proof_) return fail_power_check();
  // A level fences the target only if all its devices succeed, so the remaining steps of this level are dropped.
  if (!step.may_fail) return leave_level(now);
  level_failed_ = true;
  return next_step(now);
}

std::vector<Call> Job::on_node_lost(const std::string& node, Instant now) {
  for (auto& level : levels_)
    for (auto& device : level) remove_runner(device, node);
  if (overlap_.run && overlap_.run->node == node) overlap_ = {.begins = now};
  if (!run_ || run_->node != node) return {};
  // The lost node may or may not have reached the device. Repeating the call can reboot the target twice, but it never
  // reports a fence that did not happen. The repeat does not count as a failed attempt.
  run_.reset();
  const auto& step = steps_.front();
  if (levels_.front()[step.device].runners.empty()) return fail_step(msg::fencing::node_lost_during_call(node), now);
  return call(now);
}

std::vector<Call> Job::on_time(Instant now) {
  if (outcome_) return {};
  auto calls = advance_steps(now);
  if (!outcome_) std::ranges::move(advance_overlap(now), std::back_inserter(calls));
  return calls;
}

std::vector<Call> Job::advance_steps(Instant now) {
  if (claim_) return examine_claim(now);
  if (call_at_ && now >= *call_at_) {
    // A late timer shortens neither the call's timeout nor its time before the overlap.
    step_ends_ += now - *call_at_;
    if (overlap_.begins) *overlap_.begins += now - *call_at_;
    return call(now);
  }
  if (!run_ || now < run_->deadline) return {};
  // The effect of the call is unknown, so it counts as a failure.
  const auto node = std::exchange(run_, std::nullopt)->node;
  return fail_step(msg::fencing::node_did_not_answer(node), now);
}

std::vector<Call> Job::withdraw(Instant now) {
  if (outcome_) return {};
  is_withdrawn_ = true;
  claim_.reset();
  run_.reset();
  forbid_overlap();
  // Only the current level is restored. Outlets that an earlier, failed level has switched off stay off.
  plan_undo();
  reasons_.push_back(msg::fencing::target_returned());
  return enter_step(now);
}

std::optional<Instant> Job::next_deadline() const {
  auto next = claim_ ? claim_due_ : run_ ? std::optional(run_->deadline) : call_at_;
  const auto overlap_due = overlap_.run ? std::optional(overlap_.run->deadline)
                           : claim_     ? std::nullopt
                                        : overlap_.begins;
  if (overlap_due) next = std::min(next.value_or(*overlap_due), *overlap_due);
  return next;
}

void Job::finish(bool success) {
  outcome_ = Outcome{success, join(done_by_, ","), last_node_, join_messages(reasons_, "; "),
                     success && std::ranges::all_of(levels_.front(), &Device::self_fencing)};
  if (!success) return;
  // The device of an earlier level may have failed because the outlet of this level feeds it.
  std::ranges::stable_partition(outlets_, [this](const auto& id) { return std::ranges::count(done_by_, id) > 0; });
  outcome_->outlets = outlets_;
}

}  // namespace relevo::fencer
