// Reads the definition of each service back from its resources and constraints.
#include "cli/plans/service/configuration.hpp"

#include <algorithm>

#include "cli/plans/service/ownership.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::service {
namespace {

using edit::vip::id_of;

void read_addresses(const cib::Document& document, Service& service) {
  for (const auto& id : service.address_ids) {
    // The values with a rule come first.
    const auto address = edit::virtual_addresses_in(resource_element(document, id)).back();
    service.definition.addresses.push_back(address.ip ? ip_text(*address.ip) : address.text);
  }
  if (service.address_ids.empty()) return;
  service.address_id = service.address_ids.front();
  service.definition.address = service.definition.addresses.front();
}

ServiceUnit read_unit(const pugi::xml_node& primitive) {
  const cib::ResourceView view(primitive);
  ServiceUnit unit{id_of(primitive), model::full_unit_name(view.type())};
  if (const auto members = view.own_meta(model::units_attribute); !members.empty())
    unit.members = model::unit_members(view.type(), members);
  const auto timeout = [&](const char* action) {
    return parse_duration(xml::attribute_or(operation_element(primitive, action), "timeout")).value_or(0s);
  };
  unit.start_timeout = timeout("start");
  unit.stop_timeout = timeout("stop");
  auto derived = words(view.own_meta(derived_timeouts_attribute));
  derived.resize(2, "100s");  // the default of release 0.3.0
  unit.has_derived_start = unit.start_timeout == 0s || parse_duration(derived[0]) == unit.start_timeout;
  unit.has_derived_stop = unit.stop_timeout == 0s || parse_duration(derived[1]) == unit.stop_timeout;
  return unit;
}

void add_part(Service& service, const pugi::xml_node& primitive) {
  auto& definition = service.definition;
  const auto id = id_of(primitive);
  const auto value = [&](const char* name) { return written_parameter(primitive, name); };
  const auto agent = edit::agent_of(primitive);
  service.primitives.push_back(id);
  if (agent.standard == "systemd") {
    service.units.push_back(read_unit(primitive));
    definition.units.push_back(service.units.back().name);
    for (const auto& entry : split(cib::ResourceView(primitive).own_meta(local_files_meta), ','))
      if (const std::string pattern(trim(entry)); !pattern.empty() && !is_listed(definition.local_files, pattern))
        definition.local_files.push_back(pattern);
  } else if (agent.type == "healthcheck" && agent.standard == "ocf") {
    service.check_ids.push_back(id);
    definition.checks.push_back(health::check_from_parameters(value).value_or(HealthCheck()));
  } else if (agent.type == "Filesystem" && agent.standard == "ocf") {
    service.file_system_id = id;
    definition.file_system = FileSystem{value("device"), value("directory"), value("fstype")};
  } else if (agent.type == model::mirror_mount_agent && agent.standard == "ocf") {
    service.file_system_id = id;
    definition.file_system = MirrorDisk{value("resource"), ""}.file_system(value("directory"));
  } else if (const auto device = cib::ResourceView(primitive).own_meta(model::mirror_attribute); !device.empty()) {
    service.mirror_id = id;
    service.mirror_clone_id = id_of(primitive.parent());
    definition.mirror = MirrorDisk{value("drbd_resource"), device};
  } else if (agent.type == "ping" && agent.standard == "ocf") {
    service.gateway_id = id;
    definition.gateway = value("host_list");
  }
}

Service read_service(const cib::Document& document, const pugi::xml_node& unit) {
  Service service;
  auto& definition = service.definition;
  definition.name = owner_of(unit);
  for (auto parent = edit::parent_resource(unit); parent; parent = edit::parent_resource(parent))
    if (std::string_view(parent.name()) == "clone") service.clone_id = id_of(parent);
  definition.everywhere = !service.clone_id.empty();
  for (const auto& group : document.section("resources").children("group"))
    if (owner_of(group) == definition.name) service.group_id = id_of(group);
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (owner_of(primitive) == definition.name) add_part(service, primitive);
  if (const auto begun = words(cib::ResourceView(unit).own_meta(model::conversion_attribute)); begun.size() == 3)
    service.conversion = {begun[0], begun[1], begun[2]};
  const auto& first = service.units.front();
  service.unit_id = first.id;
  definition.unit = first.name;
  if (!first.has_derived_start) definition.start_timeout = first.start_timeout;
  if (!first.has_derived_stop) definition.stop_timeout = first.stop_timeout;
  for (auto& one : file_sync::declarations(document))
    if (one.service == definition.name) definition.files = std::move(one.paths);
  read_ownership(document, service);
  read_addresses(document, service);
  service.is_changing = std::ranges::any_of(
      service.parts(), [&](const auto& id) { return has_temporary_set(resource_element(document, id)); });
  return service;
}

}  // namespace

Names Service::parts() const {
  auto ids = address_ids;
  ids.push_back(file_system_id);
  for (const auto& unit : units) ids.push_back(unit.id);
  ids.insert(ids.end(), check_ids.begin(), check_ids.end());
  ids.push_back(gateway_id);
  std::erase(ids, "");
  return ids;
}

const ServiceUnit* Service::unit_with_id(std::string_view id) const {
  const auto found = std::ranges::find(units, id, &ServiceUnit::id);
  return found == units.end() ? nullptr : &*found;
}

UserMessage Service::unfinished_conversion() const {
  if (!conversion) return {};
  return msg::mirror_setup::unfinished(definition.name, conversion->node, conversion->device, conversion->directory);
}

bool Service::is_guarded() const {
  return std::ranges::none_of(units, [](const auto& unit) { return unit.members.empty(); });
}

pugi::xml_node resource_element(const cib::Document& document, const std::string& id) {
  return id.empty() ? pugi::xml_node() : edit::find_resource(document, id).value_or(pugi::xml_node());
}

std::string top_level_id(const cib::Document& document, const std::string& id) {
  auto top = resource_element(document, id);
  while (const auto parent = edit::parent_resource(top)) top = parent;
  return id_of(top);
}

pugi::xml_node operation_element(const pugi::xml_node& primitive, const char* action) {
  return primitive.child("operations").find_child_by_attribute("op", "name", action);
}

std::string written_parameter(const pugi::xml_node& primitive, std::string_view name) {
  const auto values = scheduler::possible_parameters(primitive, name);
  return values.empty() ? std::string() : values.back();
}

bool has_temporary_set(const pugi::xml_node& resource) {
  return !xml::child(resource, "meta_attributes", id_of(resource) + temporary_set_suffix).empty();
}

std::string owner_of(const pugi::xml_node& resource) {
  return cib::ResourceView(resource).own_meta(model::service_attribute);
}

std::vector<Service> find_services(const cib::Document& document) {
  std::vector<Service> services;
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (cib::ResourceView(primitive).agent_class() == "systemd" && !owner_of(primitive).empty() &&
        std::ranges::none_of(services, [&](const auto& one) { return one.definition.name == owner_of(primitive); }))
      services.push_back(read_service(document, primitive));
  return services;
}

Result<Service> find_service(const cib::Document& document, const std::string& name) {
  const auto services = find_services(document);
  std::vector<std::string> names;
  for (const auto& service : services) {
    if (service.definition.name == name) return service;
    names.push_back(service.definition.name);
  }
  for (const auto& service : services)
    if (!name.empty() && (is_listed(service.definition.units, model::full_unit_name(name)) || service.group_id == name))
      return service;
  return fail(ErrorKind::not_found, msg::service::unknown(name, edit::suggestion_suffix(name, names)));
}

Result<Service> service_of(const cib::Document& document, const Request& request) {
  if (!request.service.empty()) return find_service(document, request.service);
  edit::EditResult ignored;
  const auto units = parse_request(request, ignored).units;
  for (const auto& service : find_services(document)) {
    const bool shares_unit = std::ranges::find_first_of(units, service.definition.units) != units.end();
    const bool has_name = request.name == service.definition.name;
    if (shares_unit && (has_name || request.name.empty())) return service;
    if (has_name) return fail(ErrorKind::invalid, msg::service_update::name_in_use(request.name));
  }
  return Service();
}

}  // namespace relevo::cli::service
