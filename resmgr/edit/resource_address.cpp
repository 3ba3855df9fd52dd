// Compares addresses after parsing, because an IPv6 address has several spellings.
#include "resmgr/edit/resource_address.hpp"

#include <algorithm>
#include <optional>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/resource_address.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

/// Parses `ADDRESS` or `ADDRESS/PREFIX`.
std::optional<Address> parse_address_word(std::string_view word) {
  const auto slash = word.find('/');
  const auto address = parse_ip(word.substr(0, slash));
  if (!address || slash == std::string_view::npos) return address;
  const auto prefix = parse_uint(word.substr(slash + 1));
  return prefix && *prefix <= (address->family == Address::Family::v4 ? 32U : 128U) ? address : std::nullopt;
}

}  // namespace

bool is_address(std::string_view word) { return parse_address_word(word).has_value(); }

Result<std::string> resolve_resource(const cib::Document& document, const std::string& word) {
  const auto address = parse_address_word(word);
  if (!address || id_exists(document, word)) return word;
  const auto resources = document.section("resources");
  rules::AttributeReader reader(document.configuration());
  std::vector<std::string> virtual_ips, others;
  for (const auto& primitive : primitives_in(resources)) {
    const auto agent = agent_of(primitive);
    // The `ip` of a fence device is the address of a BMC or of a hypervisor.
    if (model::is_fence_class(agent.standard)) continue;
    const auto name = model::address_parameter(agent.standard, agent.provider, agent.type);
    const auto values = reader.possible_values({primitive, cib::ResourceView(primitive).template_element()},
                                               "instance_attributes", name.empty() ? "ip" : name);
    if (std::ranges::any_of(values, [&](const auto& one) { return parse_address_word(one.value) == address; }))
      (name.empty() ? others : virtual_ips).emplace_back(xml::attribute_or(primitive, "id"));
  }
  const auto& matches = virtual_ips.empty() ? others : virtual_ips;
  if (matches.size() > 1) return fail(ErrorKind::invalid, msg::resource_address::ambiguous(word, join(matches, ", ")));
  return matches.empty() ? word : matches.front();
}

}  // namespace relevo::edit
