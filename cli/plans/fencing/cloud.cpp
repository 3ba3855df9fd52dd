// With a power device, a short token costs a needless reboot. With only watchdogs, it lets a paused node resume after
// its resources have started elsewhere. Only that risk overrides the administrator's timers.
#include "cli/plans/fencing/cloud.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/cloud.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::fencing_plan {

PauseProtection plan_pause_protection(const Situation& situation, const Arrangement& arrangement,
                                      std::string_view config_text, const cib::Document& document, WallTime now) {
  PauseProtection plan;
  const auto* cloud = cloud_of(situation.hosts);
  if (cloud == nullptr) return plan;
  const auto tolerated = config::tolerated_pause(situation.config.totem, true);
  if (tolerated < cloud->fencing_token) {
    const bool already_fences =
        cib::bool_option(document, "stonith-enabled") && (situation.uses_watchdog || !situation.devices.empty());
    const bool adds_fencing = !already_fences || (arrangement.watchdog && !situation.uses_watchdog);
    const bool has_only_watchdogs = arrangement.device == nullptr && situation.devices.empty();
    if (adds_fencing && (has_only_watchdogs || !config::has_chosen_timers(situation.config, config_text)))
      plan.token = cloud->fencing_token;
    else
      plan.warnings.push_back(join_messages({msg::cloud::timers_short(cloud->title, to_ms(tolerated)),
                                             msg::cloud::fix_timers(to_ms(cloud->fencing_token))},
                                            ". "));
  }
  if (!arrangement.watchdog && !situation.uses_watchdog) return plan;
  const auto cluster = scheduler::read_cluster_state(document, now);
  std::vector<std::string> storage;
  for (const auto index : cluster.resources.indexes())
    if (relevo::doctor::needs_exclusive_access(cluster, index)) storage.emplace_back(cluster.resources[index].id);
  if (!storage.empty()) plan.warnings.push_back(msg::cloud::watchdog_with_storage(join(storage, ", ")));
  return plan;
}

}  // namespace relevo::cli::fencing_plan
