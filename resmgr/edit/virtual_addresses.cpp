// Resolves the agent and the address of each primitive, with its template and its rules.
#include "resmgr/edit/virtual_addresses.hpp"

#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

std::string_view address_parameter_of(const pugi::xml_node& primitive) {
  const auto agent = agent_of(primitive);
  return model::address_parameter(agent.standard, agent.provider, agent.type);
}

}  // namespace

bool has_address_agent(const pugi::xml_node& primitive) { return !address_parameter_of(primitive).empty(); }

std::vector<VirtualAddress> virtual_addresses_in(const pugi::xml_node& resource) {
  std::vector<VirtualAddress> addresses;
  rules::AttributeReader reader(resource);
  for (const auto& primitive : primitives_in(resource))
    if (const auto name = address_parameter_of(primitive); !name.empty())
      for (const auto& one : reader.possible_values({primitive, cib::ResourceView(primitive).template_element()},
                                                    "instance_attributes", name))
        addresses.push_back({primitive, std::string(one.value), parse_ip(one.value)});
  return addresses;
}

std::vector<std::string> virtual_addresses(const cib::Document& document) {
  std::vector<std::string> texts;
  for (auto& address : virtual_addresses_in(document.section("resources"))) texts.push_back(std::move(address.text));
  return texts;
}

}  // namespace relevo::edit
