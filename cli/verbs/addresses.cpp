// Lists the configured virtual IPs, and checks a new one against them and against the local network.
#include "cli/verbs/addresses.hpp"

#include <fmt/format.h>

#include "cli/verbs/lookup.hpp"
#include "cli/verbs/virtual_addresses.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

/// Calls `look(resource ID, address)` for each virtual IP in the configuration.
template <class Look>
void each_address(const cib::Document& document, const Look& look) {
  for (const auto& resource : primitives_in(document.section("resources"))) {
    if (!is_virtual_address(agent_of(resource), "ip")) continue;
    for (const auto& set : resource.children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == "ip")
          look(std::string(xml::attribute_or(resource, "id")), std::string(xml::attribute_or(pair, "value")));
  }
}

/// Returns the ID of another resource that has this address, or an empty string.
/// Addresses are compared after parsing, because an IPv6 address has several spellings.
std::string holder_of(const cib::Document& document, const std::string& resource, const Address& ip) {
  std::string holder;
  each_address(document, [&](const std::string& id, const std::string& address) {
    if (holder.empty() && id != resource && parse_ip(address) == ip) holder = id;
  });
  return holder;
}

}  // namespace

bool is_virtual_address(const Agent& agent, std::string_view parameter) {
  return agent.standard == "ocf" && agent.provider == "heartbeat" &&
         (agent.type == "IPaddr2" || agent.type == "IPaddr") && parameter == "ip";
}

std::vector<std::string> virtual_addresses(const cib::Document& document) {
  std::vector<std::string> addresses;
  each_address(document, [&](const std::string&, const std::string& address) { addresses.push_back(address); });
  return addresses;
}

void check_address(const Asked& asked, const std::string& resource, const Agent& agent, const Pairs& parameters,
                   const LookAround& look, Change& change) {
  const auto text = value_or(parameters, "ip");
  if (text.empty() || !is_virtual_address(agent, "ip")) return;
  const auto ip = parse_ip(text);
  if (!ip) {
    const auto slash = text.find('/');
    const bool has_prefix = slash != std::string::npos && parse_ip(text.substr(0, slash));
    change.object(asked,
                  has_prefix ? fmt::format("'{}' is an address with its prefix: write ip={} cidr_netmask={}", text,
                                           text.substr(0, slash), text.substr(slash + 1))
                             : fmt::format("'{}' is not an IPv4 or IPv6 address", text),
                  "ip");
    return;
  }
  if (const auto holder = holder_of(asked.document, resource, *ip); !holder.empty()) {
    change.object(asked, fmt::format("{} is the address of resource {} already", text, holder), "ip");
    return;
  }
  if (!look) return;
  AddressWish wish{*ip, value_or(parameters, "nic"), std::nullopt};
  if (const auto prefix = parse_uint(value_or(parameters, "cidr_netmask")); prefix && *prefix <= 128)
    wish.prefix = static_cast<std::uint8_t>(*prefix);
  const auto facts = look(wish);
  if (!facts.owner.empty())
    change.object(
        asked, fmt::format("{} is the address of {}; a virtual address must be one that nobody has", text, facts.owner),
        "ip");
  else if (!facts.reserved.empty())
    change.object(asked, fmt::format("{} is {}: no host can have it", text, facts.reserved), "ip");
  else if (!facts.no_place.empty())
    change.object(asked, facts.no_place, "ip");
  else if (!facts.answered_by.empty())
    change.object(asked, fmt::format("{} answers on this network ({}): somebody has it", text, facts.answered_by),
                  "ip");
}

}  // namespace relevo::cli::verbs
