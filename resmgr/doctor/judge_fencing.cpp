// The checks of the area `fencing`, and of the timers that fencing needs in a cloud.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/takeover.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/doctor/fence_race.hpp"
#include "resmgr/doctor/work.hpp"
#include "resmgr/forecast/fencing.hpp"

namespace relevo::doctor {
namespace {

/// Returns why the device is not known to work for the target, or an empty message.
UserMessage device_problem(const Input& input, const fencer::Device& device, const std::string& target) {
  if (device.self_fencing) {
    if (!input.is_live) return msg::doctor::needs_running_cluster();
    auto problem = forecast::watchdog_problem(*input.cib, target);
    return problem.is(msg::takeover::watchdog_not_armed) ? msg::doctor::watchdog_not_armed() : problem;
  }
  for (const auto& [name, host] : input.hosts)
    for (const auto& query : host.fences)
      if (name != target && query.device == device.id && query.target == target)
        return query.error.empty() ? UserMessage() : msg::doctor::device_failed(device.id, name, query.error);
  return msg::doctor::device_not_queried(device.id);
}

void judge_devices(const Input& input, const std::string& target, const fencer::FencingLevels& levels, Findings& out) {
  bool has_working_level = false, has_broken_device = false;
  std::vector<UserMessage> problems;
  for (const auto& level : levels.levels) {
    const auto count = problems.size();
    for (const auto& device : level)
      if (auto problem = device_problem(input, device, target); !problem.empty()) {
        problems.push_back(std::move(problem));
        // A device without a host list also fails for the nodes that it does not control.
        has_broken_device |= device.host_check == fencer::Device::HostCheck::known;
      }
    has_working_level |= problems.size() == count;
  }
  if (has_working_level && !has_broken_device) return;
  if (levels.levels.empty()) {
    problems = levels.reasons;
    problems.insert(problems.begin(), msg::doctor::no_device());
  }
  const auto evidence = join_messages(problems, "; ");
  const bool may_work = has_working_level || !evidence.find(msg::doctor::needs_running_cluster).empty();
  out.push_back(
      {"fencing.device", may_work ? Grade::warn : Grade::fail, target, "", evidence, msg::doctor::fix_device()});
}

void judge_cloud_timers(const Input& input, bool has_fencing, Findings& out) {
  if (input.cloud == nullptr || !input.config) return;
  const auto needed = has_fencing ? input.cloud->fencing_token : config::cloud_token;
  if (const auto tolerated = config::tolerated_pause(input.config->totem, has_fencing); tolerated < needed)
    out.push_back({"hosts.stalls", Grade::warn, "", "", msg::cloud::timers_short(input.cloud->title, to_ms(tolerated)),
                   msg::cloud::fix_timers(to_ms(needed))});
}

}  // namespace

void judge_fencing(const Input& input, const scheduler::ClusterState& cluster, Findings& out) {
  namespace text = msg::doctor;
  const auto levels = levels_by_node(*input.cib, cluster);
  if (levels.size() == 1) return;
  judge_cloud_timers(input, cluster.can_fence, out);
  if (!cluster.can_fence)
    for (const auto index : cluster.resources.indexes())
      if (needs_exclusive_access(cluster, index))
        out.push_back({"fencing.storage", Grade::fail, "", std::string(cluster.resources[index].id),
                       text::storage_unfenced(), text::fix_fencing()});
  if (!cluster.options.fencing)
    out.push_back({"fencing.device", Grade::warn, "", "", text::fencing_disabled(), text::fix_fencing()});
  if (cluster.options.fencing)
    for (const auto& [target, of_target] : levels) judge_devices(input, target, of_target, out);
  if (levels.size() != 2) return;
  if (input.config && (input.config->quorum.device.configured || input.config->quorum.auto_tie_breaker)) return;
  if (!cluster.options.fencing)
    out.push_back({"fencing.two-node", Grade::warn, "", "", text::two_nodes_unprotected(), text::fix_add_arbiter()});
  else if (can_fence_each_other(*input.cib, cluster))
    out.push_back({"fencing.two-node", Grade::warn, "", "", text::fence_race(), text::fix_fence_race()});
}

}  // namespace relevo::doctor
