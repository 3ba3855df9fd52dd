// Tracks the outlets that a reboot has left off. A node runs nothing from the moment it is off, so the job succeeds
// then, and its owner switches the outlets on afterward (rule P14 in docs/internals/safety.md).
#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::fencer {
namespace {

/// Returns whether the administrator has chosen how the device reboots, or has changed the meaning of `off` or `on`.
bool has_own_reboot(const Parameters& parameters) {
  const auto is_replaced = [&](const char* task) { return model::agent_action(parameters, task) != task; };
  return !model::value_in(parameters, "pcmk_reboot_action").empty() ||
         equals_ignoring_case(model::value_in(parameters, "method"), "cycle") ||
         std::ranges::any_of(std::initializer_list<const char*>{"reboot", "off", "on"}, is_replaced);
}

}  // namespace

bool Job::can_defer_power_on(const Level& level) const {
  if (!request_.owner_restores_power || request_.needs_target_back || std::ranges::none_of(level, cuts_power))
    return false;
  // Several devices get `off` and `on` in any case.
  if (level.size() > 1) return true;
  // A node that has switched itself off cannot send the `on`.
  return std::ranges::none_of(level.front().runners, [this](const Runner& runner) {
    return equals_ignoring_case(runner.node, request_.target) || has_own_reboot(runner.parameters);
  });
}

void Job::select_outlets() {
  Level outlets;
  for (const auto& id : request_.outlets)
    for (const auto& level : levels_)
      if (const auto device = std::ranges::find(level, id, &Device::id); device != level.end()) {
        outlets.emplace_back(*device).host_check = Device::HostCheck::known;
        break;
      }
  levels_.clear();
  if (!outlets.empty()) levels_.push_back(std::move(outlets));
}

/// A call that fails or is killed may still have switched its outlet off, so the outlet counts from the call.
void Job::note_outlet_call() {
  const auto& step = steps_.front();
  const auto& device = levels_.front()[step.device];
  const bool needs_on = (cuts_power(device) || (defers_power_on_ && !device.unfences && !device.self_fencing)) &&
                        request_.action == "reboot" && is_fencing_task(step.task) && !stays_off(device);
  if (request_.owner_restores_power && needs_on && std::ranges::count(outlets_, device.id) == 0)
    outlets_.push_back(device.id);
}

void Job::note_outlet_result(const executor::OperationResult& result) {
  const auto& operation = result.operation;
  const bool has_succeeded = result.status == model::OpStatus::done && result.rc == model::ocf_ok;
  const bool is_on = has_succeeded && (operation.task == "reboot" || operation.task == "on");
  const bool was_refused = result.status == model::OpStatus::not_supported && is_fencing_task(operation.task);
  if (is_on || was_refused) std::erase(outlets_, operation.resource);
}

void Job::plan_undo() {
  steps_.clear();
  const auto& level = levels_.front();
  for (std::size_t d = 0; d < level.size(); ++d) {
    // A target that is still heard must not get its storage back.
    const bool is_kept_off = is_level_refuted_ && (level[d].unfences || stays_off(level[d]));
    if (!level[d].self_fencing && !is_kept_off && std::ranges::count(done_by_, level[d].id) > 0)
      steps_.push_back({d, "on", true});
  }
}

}  // namespace relevo::fencer
