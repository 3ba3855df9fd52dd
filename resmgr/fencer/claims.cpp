// Holds back the success of a level until the target has fallen silent (rule P10 in docs/internals/safety.md).
#include <algorithm>

#include "common/base/assert.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/general.hpp"
#include "resmgr/fencer/fencer.hpp"

namespace relevo::fencer {
namespace {

/// The time in which a process that was not scheduled reads the signs that have queued up meanwhile.
constexpr Duration time_to_read_signs = std::chrono::milliseconds(20);

bool has_distrusted_device(const Level& level) { return std::ranges::any_of(level, &Device::is_distrusted); }

}  // namespace

void Job::apply_distrust() {
  // An earlier level that works would otherwise keep a distrusted device from ever being tested.
  if (request_.tests_devices) {
    std::ranges::stable_partition(levels_, has_distrusted_device);
    return;
  }
  // Nothing can verify such a device now, and a call may power off another machine.
  for (const auto& level : levels_)
    for (const auto& device : level)
      if (device.is_distrusted) reasons_.push_back(msg::fencing::device_distrusted(device.id));
  std::erase_if(levels_, has_distrusted_device);
}

std::vector<DeviceUse> Job::power_devices() const {
  std::vector<DeviceUse> uses;
  for (const auto& device : levels_.front())
    if (cuts_power(device)) uses.push_back({device.id, request_.target, device.digest});
  return uses;
}

std::vector<Call> Job::complete_level(Instant now) {
  if (is_withdrawn_ || !level_called_at_ || power_devices().empty()) return accept_level(now);
  using enum PowerClaim::Kind;
  const auto action = request_.action == "off" || defers_power_on_ ? switched_off : rebooted;
  claim_ = PowerClaim{request_.purpose == Purpose::check_power ? is_off : action, *level_called_at_, now};
  claim_due_.reset();
  return examine_claim(now);
}

std::vector<Call> Job::on_sign(const SignOfLife& sign, Instant now) {
  request_.signs.add(sign, now);
  return claim_ ? examine_claim(now) : std::vector<Call>{};
}

std::vector<Call> Job::on_target_rebooted(Instant now) {
  has_target_rebooted_ = true;
  return claim_ ? examine_claim(now) : std::vector<Call>{};
}

std::vector<Call> Job::examine_claim(Instant now) {
  using enum Judgment::Kind;
  // A small virtual machine can reboot between two pings.
  const auto judgment = has_target_rebooted_ ? Judgment{holds} : request_.signs.judge(*claim_, now);
  if (judgment.kind == undecided) {
    claim_due_ = judgment.due;
    is_confirming_silence_ = false;
    return {};
  }
  // A stall of this process looks like a silence of the target, if the timer is handled before the queued signs.
  if (judgment.kind == holds && claim_due_) {
    if (!std::exchange(is_confirming_silence_, true)) claim_due_ = now + time_to_read_signs;
    if (now < *claim_due_) return {};
  }
  claim_.reset();
  is_confirming_silence_ = false;
  const auto& level = levels_.front();
  const auto devices = power_devices();
  // The silence of a node that was never heard says nothing about a device that has been wrong before.
  const bool is_verified = !has_distrusted_device(level) || request_.signs.was_heard_since(*level_called_at_);
  if (judgment.kind == holds && is_verified) {
    RELEVO_ASSERT(request_.tests_devices || !has_distrusted_device(level),
                  "rule P10: a distrusted device has fenced {}", request_.target);
    for (const auto& use : devices) findings_.push_back({use, true});
    return accept_level(now);
  }
  for (const auto& use : devices) {
    if (judgment.kind == contradicted) findings_.push_back({use, false});
    reasons_.push_back(judgment.kind == holds ? msg::fencing::device_distrusted(use.device)
                                              : msg::general::context(use.device, msg::fencing::target_still_heard()));
  }
  // Rule P1. A fence would still use this level if the node has merely booted, so no later level gives a proof.
  if (request_.purpose == Purpose::check_power) return fail_power_check();
  if (!defers_power_on_) return leave_level(now);
  // The devices have switched off something else, and a reboot would have switched that on again.
  is_level_refuted_ = true;
  plan_undo();
  return enter_step(now);
}

}  // namespace relevo::fencer
