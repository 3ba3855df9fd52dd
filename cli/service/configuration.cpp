// Reads the definition of each service back from its resources and constraints.
#include "cli/service/configuration.hpp"

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/service.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::cli::service {
namespace {

using edit::vip::id_of;

/// Returns the address that is in the service's group, or that a colocation ties to the group or the clone.
pugi::xml_node address_of(const cib::Document& document, const Service& service) {
  const auto resources = document.section("resources");
  for (const auto& colocation : document.section("constraints").children("rsc_colocation")) {
    const auto dependent = xml::attribute_or(colocation, "rsc"), primary = xml::attribute_or(colocation, "with-rsc");
    const auto other = primary == service.clone_id ? dependent : dependent == service.group_id ? primary : "";
    if (const auto found = xml::find(resources, "primitive", other); edit::has_address_agent(found)) return found;
  }
  return xml::child(resources, "group", service.group_id).find_child(edit::has_address_agent);
}

void add_part(Service& service, const pugi::xml_node& primitive) {
  auto& definition = service.definition;
  const auto id = id_of(primitive);
  const auto value = [&](const char* name) { return cib::ResourceView(primitive).parameter(name); };
  const auto agent = edit::agent_of(primitive);
  service.primitives.push_back(id);
  if (agent.type == "healthcheck" && agent.standard == "ocf") {
    service.check_id = id;
    definition.check = HealthCheck{value("address"), static_cast<std::uint16_t>(parse_uint(value("port")).value_or(0)),
                                   value("url_path"), value("host")};
  } else if (agent.type == "Filesystem" && agent.standard == "ocf") {
    service.file_system_id = id;
    definition.file_system = FileSystem{value("device"), value("directory"), value("fstype")};
  } else if (agent.type == "ping" && agent.standard == "ocf") {
    service.gateway_id = id;
    definition.gateway = value("host_list");
  }
}

Service read_service(const cib::Document& document, const pugi::xml_node& unit) {
  Service service;
  auto& definition = service.definition;
  definition.name = owner_of(unit);
  definition.unit = model::full_unit_name(cib::ResourceView(unit).type());
  definition.start_timeout = parse_duration(
      xml::attribute_or(unit.child("operations").find_child_by_attribute("op", "name", "start"), "timeout"));
  service.unit_id = id_of(unit);
  if (const auto parent = edit::parent_resource(unit); std::string_view(parent.name()) == "clone") {
    service.clone_id = id_of(parent);
    definition.everywhere = true;
  }
  for (const auto& group : document.section("resources").children("group"))
    if (owner_of(group) == definition.name) service.group_id = id_of(group);
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (owner_of(primitive) == definition.name) add_part(service, primitive);
  const auto address = address_of(document, service);
  service.address_id = id_of(address);
  if (const auto found = edit::virtual_addresses_in(address); !found.empty() && found[0].ip)
    definition.address = ip_text(*found[0].ip);
  return service;
}

}  // namespace

std::string owner_of(const pugi::xml_node& resource) {
  return cib::ResourceView(resource).own_meta(model::service_attribute);
}

std::vector<Service> find_services(const cib::Document& document) {
  std::vector<Service> services;
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (cib::ResourceView(primitive).agent_class() == "systemd" && !owner_of(primitive).empty())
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
    if (!name.empty() && (service.definition.unit == model::full_unit_name(name) || service.group_id == name))
      return service;
  return fail(ErrorKind::not_found, msg::service::unknown(name, edit::suggestion_suffix(name, names)));
}

}  // namespace relevo::cli::service
