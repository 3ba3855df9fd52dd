// Compares the forecasts with and without the change, so that a change is not blamed for what would happen anyway.
#include "resmgr/forecast/mirror_check.hpp"

#include <algorithm>

#include "common/message/codes/mirror.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/forecast/active_instances.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::forecast {
namespace {

std::vector<takeover::Mirror> mirrors_in(const cib::Document& document, LocalTime now) {
  return takeover::mirrors(scheduler::read_cluster_state(document, now.at, now.utc_offset));
}

Status refuse_stop_of(const takeover::Mirror& mirror) {
  const auto& name = mirror.service.empty() ? mirror.resource : mirror.service;
  return fail(msg::mirror::only_current_copy(mirror.sole_current_node(), name, mirror.summary()));
}

bool is_running(const cib::Document& document, LocalTime now, const takeover::Mirror& mirror) {
  return !active_instances(scheduler::read_cluster_state(document, now.at, now.utc_offset), mirror.resource).empty();
}

bool has_mount(const cib::Document& document, const std::string& service) {
  return std::ranges::any_of(document.section("resources").select_nodes(".//primitive"), [&](const auto& found) {
    const cib::ResourceView view(found.node());
    return view.type() == model::mirror_mount_agent && view.own_meta(model::service_attribute) == service;
  });
}

bool keeps_running(const cib::Document& document, const Conditions& conditions, const takeover::Mirror& mirror) {
  const auto outcome = predict(document, conditions, {}, Timing::ignore);
  if (!outcome) return true;
  const auto found = outcome->running.find(mirror.resource);
  return found != outcome->running.end() && found->second.active.contains(mirror.sole_current_node());
}

}  // namespace

Status check_mirrors_without(const cib::Document& document, LocalTime now, const std::vector<std::string>& nodes,
                             MirrorScope scope) {
  if (scope == MirrorScope::of_services && !has_service_mirror(document)) return {};
  for (const auto& mirror : mirrors_in(document, now))
    if ((scope == MirrorScope::all || !mirror.service.empty()) && !mirror.is_disabled &&
        std::ranges::count(nodes, mirror.sole_current_node()) != 0)
      return refuse_stop_of(mirror);
  return {};
}

Status check_mirrors_after(const cib::Document& document, const Conditions& conditions,
                           const std::vector<cib::Operation>& operations) {
  if (!has_service_mirror(document)) return {};
  for (const auto& mirror : mirrors_in(document, conditions.now)) {
    if (mirror.service.empty()) continue;
    // The resource manager reports an invalid change itself.
    const auto changed = cib::apply(document, {operations, "", "", "", conditions.now.at});
    if (!changed) return {};
    const auto all = mirrors_in(changed->document, conditions.now);
    const auto after = std::ranges::find(all, mirror.resource, &takeover::Mirror::resource);
    // The units would be left without their data. A clone that has already lost its service can be deleted.
    if (after == all.end() && is_running(document, conditions.now, mirror) && has_mount(document, mirror.service))
      return fail(msg::mirror::deleted_while_running(mirror.service));
    if (after == all.end() || mirror.is_redundant()) continue;
    if (!mirror.constraint.empty() && after->constraint.empty())
      return fail(msg::mirror::constraint_needed(mirror.constraint, mirror.service, mirror.summary()));
    if (!after->is_disabled && !mirror.sole_current_node().empty() &&
        !keeps_running(changed->document, conditions, mirror) && keeps_running(document, conditions, mirror))
      return refuse_stop_of(mirror);
  }
  return {};
}

Status check_room_for_node(const cib::Document& document, LocalTime now, std::size_t nodes_afterward) {
  if (nodes_afterward <= 2 || !has_service_mirror(document)) return {};
  for (const auto& mirror : mirrors_in(document, now))
    if (!mirror.service.empty()) return fail(ErrorKind::invalid, msg::mirror::third_node(mirror.service));
  return {};
}

bool has_service_mirror(const cib::Document& document) {
  for (const auto& clone : document.section("resources").children("clone"))
    for (const auto& set : clone.child("primitive").children("meta_attributes"))
      if (set.find_child_by_attribute("nvpair", "name", model::mirror_attribute)) return true;
  return false;
}

}  // namespace relevo::forecast
