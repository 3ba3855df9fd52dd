// Each rule refuses only what systemd cannot keep active. Sources: systemd.service(5) and systemd.unit(5).
#include "cli/plans/service/start_problems.hpp"

#include <algorithm>

#include "cli/plans/service/request.hpp"
#include "common/message/codes/service_start.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::service {

Names units_on_same_node(const cib::Document& document, const Service& service, LocalTime now) {
  Names units;
  for (const auto& other : find_services(document))
    if (std::ranges::find_first_of(other.address_ids, service.address_ids) != other.address_ids.end())
      for (const auto& unit : other.units)
        if (!scheduler::EvaluatedResource(resource_element(document, unit.id), now).is_disabled())
          units.push_back(unit.name);
  return units;
}

Result<UserMessage> start_problem(const ShowUnit& show, const std::string& unit, const Names& neighbors) {
  const auto shown = show(unit);
  if (!shown) return pass(shown.error());
  const relevo::doctor::UnitProperties properties(*shown);
  // The takeover checks report a unit that is missing, masked or invalid.
  if (properties.value("LoadState") != "loaded") return UserMessage();
  // Such a unit is "activating" while its command runs, and inactive afterwards.
  if (properties.value("Type") == "oneshot" && properties.value("RemainAfterExit") != "yes") {
    for (const auto& trigger : properties.list("TriggeredBy"))
      if (trigger.ends_with(".timer")) return msg::service_start::timer_job(unit, trigger);
    return msg::service_start::one_shot(unit);
  }
  for (const auto* setting : {"Conflicts", "ConflictedBy"})
    for (const auto& other : properties.list(setting))
      if (other != unit && is_listed(neighbors, other)) return msg::service_start::conflict(unit, other);
  // systemd reports only the dependents that it has loaded, so each neighbor is asked too.
  if (properties.value("StopWhenUnneeded") != "yes") return UserMessage();
  for (const auto& neighbor : neighbors) {
    const auto other = show(neighbor);
    if (!other) return pass(other.error());
    const relevo::doctor::UnitProperties dependent(*other);
    for (const auto* setting : {"Requires", "Requisite", "Wants", "BindsTo", "Upholds"})
      if (is_listed(dependent.list(setting), unit)) return UserMessage();
  }
  for (const auto* setting : {"RequiredBy", "RequisiteOf", "WantedBy", "BoundBy", "UpheldBy"})
    if (!properties.value(setting).empty()) return UserMessage();
  return msg::service_start::stops_when_unneeded(unit);
}

}  // namespace relevo::cli::service
