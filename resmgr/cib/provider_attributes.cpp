// Reads the attributes of all addresses in one pass over the status section.
#include "resmgr/cib/provider_attributes.hpp"

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/cib/node_membership.hpp"

namespace relevo::cib {

bool ProviderState::has_error() const {
  return !assignment.empty() && assignment != assignment_confirmed && assignment != assignment_pending;
}

std::map<std::string, ProviderStatesByNode> provider_states(const Document& cib) {
  std::map<std::string, ProviderStatesByNode> all;
  for (const auto node : cib.section("status").children("node_state")) {
    if (!read_membership(node).has_controller) continue;
    for (const auto pair : node.child("transient_attributes").child("instance_attributes").children("nvpair")) {
      const auto name = xml::attribute_or(pair, "name");
      const auto value = xml::attribute_or(pair, "value");
      const auto state = [&](std::string_view prefix) -> ProviderState& {
        return all[std::string(name.substr(prefix.size()))][std::string(xml::attribute_or(node, "uname"))];
      };
      if (name.starts_with(assignment_prefix)) state(assignment_prefix).assignment = value;
      if (name.starts_with(provider_route_prefix)) state(provider_route_prefix).route = parse_uint(value).value_or(0);
      if (name.starts_with(provider_access_prefix)) state(provider_access_prefix).access = value;
      if (name.starts_with(provider_query_prefix)) state(provider_query_prefix).query = value;
    }
  }
  return all;
}

}  // namespace relevo::cib
