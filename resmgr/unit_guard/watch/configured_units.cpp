// Collects the primitives whose class uses systemd.
#include "resmgr/unit_guard/watch/configured_units.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::unit_guard {
namespace {

void add_primitive(const pugi::xml_node& primitive, ConfiguredUnits& units) {
  const cib::ResourceView view(primitive);
  if (!model::agent_class(view.agent_class()).uses_systemd) return;
  const auto attribute = view.own_meta(model::units_attribute);
  auto members = model::unit_members(view.type(), attribute);
  auto& unit = units[members.front()];
  unit.resources.emplace_back(xml::attribute_or(primitive, "id"));
  if (unit.is_guarded) return;
  unit.is_guarded = !attribute.empty() && view.agent_class() == "systemd" && model::can_be_member(members.front());
  if (!unit.is_guarded) members.resize(1);
  unit.members = std::move(members);
  unit.service = view.own_meta(model::service_attribute);
  unit.is_managed = parse_bool(view.meta("is-managed")).value_or(true);
}

void add_resources(const pugi::xml_node& parent, ConfiguredUnits& units) {
  for (const auto& child : parent.children()) {
    const std::string_view tag = child.name();
    if (tag == "primitive") add_primitive(child, units);
    if (tag == "group" || tag == "clone" || tag == "master") add_resources(child, units);
  }
}

}  // namespace

ConfiguredUnits configured_units(const cib::Document& document) {
  ConfiguredUnits units;
  add_resources(document.section("resources"), units);
  // A guard tests the permission of one unit, so a second owner could not start the member.
  std::set<std::string> taken;
  for (auto& entry : units)
    std::erase_if(entry.second.members, [&](const auto& member) {
      return member != entry.first && (units.contains(member) || !taken.insert(member).second);
    });
  return units;
}

Requirements requirements_of(const ConfiguredUnits& units) {
  Requirements required;
  for (const auto& [name, unit] : units)
    if (unit.is_guarded)
      add_guards(required.guards, unit.members);
    else
      required.plain_units.insert(name);
  return required;
}

bool needs_probe(const cib::Document& document, LocalTime now, const std::string& resource, const std::string& node,
                 bool is_guarded) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto primitive = scheduler::find_resource(cluster, resource);
  const auto here = scheduler::find_node(cluster, node);
  if (!primitive || !here || cluster.nodes[*here].maintenance) return false;
  bool is_elsewhere = false;
  for (const auto index : cluster.instances.indexes()) {
    if (cluster.instances[index].resource != *primitive) continue;
    const auto* history = scheduler::history_at(cluster, index, *here);
    if (history == nullptr || history->pending != scheduler::AgentTask::none || !scheduler::is_managed(cluster, index))
      return false;
    for (const auto active : cluster.instances[index].active) {
      if (cluster.histories[active].node == *here) return false;
      is_elsewhere = true;
    }
  }
  return is_elsewhere || is_guarded;
}

}  // namespace relevo::unit_guard
