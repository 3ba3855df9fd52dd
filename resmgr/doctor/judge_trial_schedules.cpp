// The note of `takeover.start` about a service whose trial start is never repeated. It changes no exit status.
#include <algorithm>

#include "common/message/codes/trial.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/trial_start.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::doctor {
namespace {

/// Returns whether a host shows that no trial of the resource would pass.
bool is_trial_futile(const Hosts& hosts, const std::string& id) {
  bool is_futile = false;
  for (const auto& [name, host] : hosts) {
    const auto found = host.resources.find(id);
    if (found == host.resources.end()) continue;
    const auto& start = found->second.start.evidence;
    if (start.has_passed) return false;
    is_futile |= found->second.lacks_storage || start.has_failed || start.obstacle != takeover::Obstacle::none;
  }
  return is_futile;
}

}  // namespace

void judge_trial_schedules(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out) {
  std::map<std::string_view, std::string> first_units;
  std::set<std::string_view> exempt;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!takeover::is_service(resource)) continue;
    const auto meta = scheduler::meta_attributes(cluster, index);
    const auto service = std::ranges::find(meta, model::service_attribute, &scheduler::Attribute::name);
    if (service == meta.end() || !takeover::supports_trial(resource)) continue;
    const std::string id(resource.id);
    // The value 0 is a decision of the administrator too.
    if (std::ranges::count(meta, model::trial_interval_attribute, &scheduler::Attribute::name) != 0 ||
        is_trial_futile(hosts, id))
      exempt.insert(service->value);
    if (resource.agent_class == "systemd" &&
        std::ranges::any_of(hosts, [&](const auto& host) { return host.second.resources.contains(id); }))
      first_units.emplace(service->value, id);
  }
  for (const auto& [service, unit] : first_units)
    if (!exempt.contains(service))
      out.push_back({"takeover.start", Grade::pass, "", unit, msg::trial::no_schedule(service),
                     msg::trial::fix_schedule(unit, model::default_trial_interval), true});
}

}  // namespace relevo::doctor
