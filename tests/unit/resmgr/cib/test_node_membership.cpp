// Tests for the formats of the membership attributes in a node_state element.
#include "resmgr/cib/node_membership.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

namespace relevo::cib {
namespace {

NodeMembership membership_with(const char* in_ccm, const char* crmd) {
  pugi::xml_document document;
  const auto state = document.append_child("node_state");
  xml::set_attribute(state, "in_ccm", in_ccm);
  xml::set_attribute(state, "crmd", crmd);
  return read_membership(state);
}

}  // namespace

TEST_CASE("A node's membership is read from booleans and from timestamps") {
  for (const auto& up : {membership_with("true", "online"), membership_with("1700000000", "1700000005")})
    CHECK((up.is_known && up.is_member && up.has_controller));
  for (const auto& down : {membership_with("false", "offline"), membership_with("0", "0")})
    CHECK((down.is_known && !down.is_member && !down.has_controller));
  CHECK_FALSE(read_membership({}).is_known);
}

TEST_CASE("Only a timestamp says since when a node has been a member") {
  CHECK(membership_with("1700000000", "0").member_since == WallTime{1700000000});
  CHECK_FALSE(membership_with("1", "0").member_since);
}

}  // namespace relevo::cib
