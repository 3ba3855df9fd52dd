// Checks a new virtual IP against the configured ones and against the local network.
#include "resmgr/edit/addresses.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::edit {
namespace {

/// Returns the ID of another resource that has this address, or an empty string.
std::string resource_with_address(const cib::Document& document, const std::string& resource, const Address& ip) {
  for (const auto& address : virtual_addresses_in(document.section("resources")))
    if (const auto id = xml::attribute_or(address.primitive, "id"); id != resource && address.ip == ip)
      return std::string(id);
  return {};
}

}  // namespace

bool is_virtual_address(const Agent& agent, std::string_view parameter) {
  return parameter == "ip" && model::is_address_agent(agent.standard, agent.provider, agent.type);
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
  const auto via = value_or(parameters, model::via_parameter);
  // A cloud's gateway may answer for any address. The loopback interface has no neighbors to ask.
  if (!via.empty() && via != "arp")
    request = {*ip, "lo", static_cast<std::uint8_t>(ip->family == Address::Family::v6 ? 128 : 32)};
  auto result = inspect(request);
  if (!via.empty() && request.interface.empty()) result.interface_error = {};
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
