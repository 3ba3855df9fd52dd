// Parses the membership attributes of a `node_state` element, in the formats of all Pacemaker versions.
#include "resmgr/cib/node_membership.hpp"

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/clamp_timestamp.hpp"

namespace relevo::cib {
namespace {

bool parse_membership_flag(std::string_view text) {
  if (const auto time = parse_int(text)) return *time > 0;
  return text == "online" || parse_bool(text).value_or(false);
}

}  // namespace

NodeMembership read_membership(const pugi::xml_node& node_state) {
  const auto in_ccm = xml::attribute(node_state, "in_ccm");
  NodeMembership membership{.is_known = in_ccm.has_value(),
                            .is_member = parse_membership_flag(in_ccm.value_or("")),
                            .has_controller = parse_membership_flag(xml::attribute_or(node_state, "crmd")),
                            .is_expected = xml::attribute_or(node_state, "expected") == "member",
                            .join = xml::attribute_or(node_state, "join")};
  // The value 1 is a boolean, not a time.
  if (const auto time = parse_int(in_ccm.value_or("")); time && *time > 1)
    membership.member_since = model::clamp_timestamp(*time);
  return membership;
}

}  // namespace relevo::cib
