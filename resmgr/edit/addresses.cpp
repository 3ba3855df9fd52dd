// Lists the configured virtual IPs, and checks a new one against them and against the local network.
#include "resmgr/edit/addresses.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

/// Calls `inspect(resource ID, address)` for each virtual IP in the configuration.
template <class Look>
void for_each_address(const cib::Document& document, const Look& inspect) {
  rules::AttributeReader reader(document.configuration());
  for (const auto& resource : primitives_in(document.section("resources"))) {
    if (!is_virtual_address(agent_of(resource), "ip")) continue;
    for (const auto& ip : reader.possible_values({resource}, "instance_attributes", "ip"))
      inspect(std::string(xml::attribute_or(resource, "id")), std::string(ip.value));
  }
}

/// Returns the ID of another resource that has this address, or an empty string.
/// Addresses are compared after parsing, because an IPv6 address has several spellings.
std::string resource_with_address(const cib::Document& document, const std::string& resource, const Address& ip) {
  std::string owner_id;
  for_each_address(document, [&](const std::string& id, const std::string& address) {
    if (owner_id.empty() && id != resource && parse_ip(address) == ip) owner_id = id;
  });
  return owner_id;
}

}  // namespace

bool is_virtual_address(const Agent& agent, std::string_view parameter) {
  return model::agent_class(agent.standard).has_provider && agent.provider == "heartbeat" &&
         (agent.type == "IPaddr2" || agent.type == "IPaddr") && parameter == "ip";
}

std::vector<std::string> virtual_addresses(const cib::Document& document) {
  std::vector<std::string> addresses;
  for_each_address(document, [&](const std::string&, const std::string& address) { addresses.push_back(address); });
  return addresses;
}

void check_address(const EditContext& context, const std::string& resource, const Agent& agent, const Pairs& parameters,
                   const AddressProbe& inspect, EditResult& change) {
  const auto text = value_or(parameters, "ip");
  if (text.empty() || !is_virtual_address(agent, "ip")) return;
  const auto ip = parse_ip(text);
  if (!ip) {
    const auto slash = text.find('/');
    const bool has_prefix = slash != std::string::npos && parse_ip(text.substr(0, slash));
    change.add_forceable_error(context,
                               has_prefix
                                   ? msg::edit::address_has_prefix(text, text.substr(0, slash), text.substr(slash + 1))
                                   : msg::edit::invalid_address(text),
                               "ip");
    return;
  }
  if (const auto owner_id = resource_with_address(context.document, resource, *ip); !owner_id.empty()) {
    change.add_forceable_error(context, msg::edit::address_used_by_resource(text, owner_id), "ip");
    return;
  }
  if (!inspect) return;
  AddressRequest request{*ip, value_or(parameters, "nic"), std::nullopt};
  if (const auto prefix = parse_uint(value_or(parameters, "cidr_netmask")); prefix && *prefix <= 128)
    request.prefix = static_cast<std::uint8_t>(*prefix);
  const auto result = inspect(request);
  if (!result.owner.empty())
    change.add_forceable_error(context, msg::edit::address_used_by_host(text, result.owner), "ip");
  else if (!result.reserved.empty())
    change.add_forceable_error(context, msg::edit::address_reserved(text, result.reserved), "ip");
  else if (!result.interface_error.empty())
    change.add_forceable_error(context, result.interface_error, "ip");
  else if (!result.responder_mac.empty())
    change.add_forceable_error(context, msg::edit::address_in_use(text, result.responder_mac), "ip");
}

}  // namespace relevo::edit
