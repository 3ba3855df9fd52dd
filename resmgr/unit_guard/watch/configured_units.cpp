// Collects the primitives whose class uses systemd.
#include "resmgr/unit_guard/watch/configured_units.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/kill_after.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::unit_guard {
namespace {

using Primitives = std::vector<pugi::xml_node>;

/// Returns whether a health check fails when the unit is stopped.
bool is_check_of(const pugi::xml_node& check, const pugi::xml_node& unit) {
  const auto service = cib::ResourceView(check).own_meta(model::service_attribute);
  if (!service.empty()) return service == cib::ResourceView(unit).own_meta(model::service_attribute);
  // The administrator has created this check.
  const auto group = check.parent();
  const auto group_service = cib::ResourceView(group).own_meta(model::service_attribute);
  return std::string_view(group.name()) == "group" &&
         (group == unit.parent() ||
          (!group_service.empty() && group_service == cib::ResourceView(unit).own_meta(model::service_attribute)));
}

/// Returns whether a monitor begins as soon as the resource has started.
bool has_prompt_monitor(const pugi::xml_node& primitive) {
  return std::ranges::any_of(primitive.child("operations").children("op"), [](const pugi::xml_node& op) {
    const auto time = [&](const char* name) { return parse_duration(xml::attribute_or(op, name)).value_or(0s); };
    return xml::attribute_or(op, "name") == "monitor" && time("interval") > 0s && time("start-delay") == 0s &&
           !op.attribute("interval-origin") && !op.first_child() && xml::attribute_or(op, "role") != "Stopped" &&
           parse_bool(xml::attribute_or(op, "enabled")).value_or(true);
  });
}

/// Returns the value of ConfiguredUnit::next_unit.
std::string next_unit_of(const pugi::xml_node& primitive) {
  const auto service = cib::ResourceView(primitive).own_meta(model::service_attribute);
  // Only a monitor can report a failure after the start has been reported.
  if (service.empty() || std::string_view(primitive.parent().name()) != "group" || !has_prompt_monitor(primitive))
    return {};
  for (auto next = primitive.next_sibling("primitive"); next; next = next.next_sibling("primitive"))
    if (const cib::ResourceView view(next);
        view.agent_class() == "systemd" && view.own_meta(model::service_attribute) == service)
      return model::unit_members(view.type(), "").front();
  return {};
}

bool is_mount(const pugi::xml_node& primitive) { return model::is_mount_agent(xml::attribute_or(primitive, "type")); }

/// Returns the value of ConfiguredUnit::mount_point.
std::string mount_point_of(const pugi::xml_node& unit) {
  const auto service = cib::ResourceView(unit).own_meta(model::service_attribute);
  const auto is_temporary = [](const pugi::xml_node& set) {
    return xml::attribute_or(set, "id").ends_with(model::temporary_set_suffix);
  };
  // Only a member of the group that starts earlier is certain to be mounted.
  for (auto one = unit.previous_sibling("primitive"); one; one = one.previous_sibling("primitive")) {
    if (service.empty() || std::string_view(unit.parent().name()) != "group" || !is_mount(one) ||
        cib::ResourceView(one).own_meta(model::service_attribute) != service)
      continue;
    const auto directories = scheduler::possible_parameters(one, "directory");
    // The update sets the assertion itself, because it may have to revert it.
    const bool is_known = directories.size() == 1 && !one.find_child(is_temporary);
    return is_known && can_assert_mount(directories.front()) ? directories.front() : "";
  }
  return {};
}

/// Returns the value of ConfiguredUnit::kill_after.
std::optional<Duration> kill_after_of(const pugi::xml_node& primitive, LocalTime now) {
  const auto time = parse_duration(scheduler::EvaluatedResource(primitive, now).meta(model::kill_after_attribute));
  // The administrator can add a file system to the group without `relevo service update`.
  const bool has_file_system =
      std::string_view(primitive.parent().name()) == "group" && primitive.parent().find_child(is_mount);
  if (!time || *time <= 0s || has_file_system) return std::nullopt;
  return *time;
}

/// Returns whether the nodes have found local data of the resource's service, or the administrator has declared some.
bool has_local_data(const scheduler::ClusterState& cluster, const std::string& resource) {
  const auto units = takeover::data_units(cluster);
  const auto own = std::ranges::find(units, resource, &takeover::DataUnit::resource);
  if (own == units.end()) return false;
  // The nodes do not publish the data that a pattern covers.
  const auto declares_data = [&](const auto& unit) { return unit.service == own->service && !unit.patterns.empty(); };
  return std::ranges::any_of(units, declares_data) ||
         std::ranges::count(takeover::local_data(cluster), own->service, &takeover::LocalData::service) != 0;
}

void add_primitive(const pugi::xml_node& primitive, const Primitives& checks, LocalTime now, ConfiguredUnits& units) {
  const cib::ResourceView view(primitive);
  if (!model::agent_class(view.agent_class()).uses_systemd) return;
  const auto attribute = view.own_meta(model::units_attribute);
  auto members = model::unit_members(view.type(), attribute);
  auto& unit = units[members.front()];
  unit.resources.emplace_back(xml::attribute_or(primitive, "id"));
  for (const auto& check : checks)
    if (is_check_of(check, primitive)) unit.health_checks.emplace_back(xml::attribute_or(check, "id"));
  if (unit.is_guarded) return;
  unit.is_guarded = !attribute.empty() && view.agent_class() == "systemd" && model::can_be_member(members.front());
  if (!unit.is_guarded) members.resize(1);
  unit.members = std::move(members);
  unit.is_managed = parse_bool(scheduler::EvaluatedResource(primitive, now).meta("is-managed")).value_or(true);
  if (!unit.is_guarded) return;
  unit.next_unit = next_unit_of(primitive);
  unit.kill_after = kill_after_of(primitive, now);
  unit.mount_point = mount_point_of(primitive);
}

void add_resources(const pugi::xml_node& parent, Primitives& primitives) {
  for (const auto& child : parent.children()) {
    const std::string_view tag = child.name();
    if (tag == "primitive") primitives.push_back(child);
    if (tag == "group" || tag == "clone" || tag == "master") add_resources(child, primitives);
  }
}

}  // namespace

ConfiguredUnits configured_units(const cib::Document& document, LocalTime now) {
  ConfiguredUnits units;
  Primitives primitives, checks;
  add_resources(document.section("resources"), primitives);
  std::ranges::copy_if(primitives, std::back_inserter(checks), [](const pugi::xml_node& primitive) {
    const cib::ResourceView view(primitive);
    return view.provider() == "relevo" && view.type() == "healthcheck";
  });
  for (const auto& primitive : primitives) add_primitive(primitive, checks, now, units);
  for (const auto& declaration : file_sync::declarations(document))
    for (auto& [name, unit] : units)
      if (std::ranges::find_first_of(unit.resources, declaration.resources) != unit.resources.end())
        unit.files_unit = file_sync::files_unit(declaration.service);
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
  for (const auto& [name, unit] : units) {
    if (unit.is_guarded)
      add_guards(required.guards, unit.members, unit.files_unit);
    else
      required.plain_units.insert(name);
    if (!unit.mount_point.empty()) required.mounts[unit.mount_point].push_back(unit.members);
  }
  return required;
}

std::optional<Duration> kill_delay(const cib::Document& document, LocalTime now, const ConfiguredUnit& unit,
                                   const std::string& node, const std::set<std::string>& passing_checks) {
  auto checks = unit.health_checks;
  std::erase_if(checks, [&](const auto& id) { return passing_checks.contains(id); });
  if (!unit.kill_after || checks.empty()) return std::nullopt;
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const bool has_failed = std::ranges::any_of(cluster.fail_counts, [&](const scheduler::FailCount& failures) {
    return !failures.expired && failures.count > model::Score(0) && cluster.nodes[failures.node].name == node &&
           std::ranges::count(checks, cluster.resources[failures.resource].id) != 0;
  });
  return has_failed && !has_local_data(cluster, unit.resources.front()) ? unit.kill_after : std::nullopt;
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
