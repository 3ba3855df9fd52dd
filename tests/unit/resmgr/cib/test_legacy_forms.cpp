// Tests that a CIB that Pacemaker reads is read.
#include "resmgr/cib/verify.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

#include "common/message/codes/cib.hpp"
#include "common/message/codes/model.hpp"

namespace {

relevo::cib::Document cib_with(const std::string& configuration, const std::string& status = "") {
  return relevo::cib::sample::document("<cib><configuration>" + configuration + "</configuration><status>" + status +
                                       "</status></cib>");
}

template <class Code>
bool verify_reports(const relevo::cib::Document& document, const Code& code) {
  return std::ranges::any_of(verify(document), [&](const auto& note) { return note.message.is(code); });
}

}  // namespace

TEST_CASE("ACLs of schema 1.2 keep their meaning", "[cib]") {
  const auto document = cib_with(R"(<acls><acl_user id="anna"><deny id="d" tag="nodes"/></acl_user>
    <acl_user id="bo"><role_ref id="r"/></acl_user><acl_role id="r"><read id="p" ref="x"/></acl_role></acls>)");
  const auto acls = document.section("acls");
  CHECK(acls.select_node("acl_target[@id='anna']/role[@id='auto-anna']"));
  CHECK(acls.select_node("acl_role[@id='auto-anna']/acl_permission[@kind='deny'][@object-type='nodes']"));
  CHECK(acls.select_node("acl_target[@id='bo']/role[@id='r']"));
  CHECK(acls.select_node("acl_role[@id='r']/acl_permission[@kind='read'][@reference='x']"));
}

TEST_CASE("the requirement of a start operation becomes a meta attribute", "[cib]") {
  const auto document = cib_with(R"(<resources><primitive id="a" class="lsb" type="a"><operations>
    <op id="m" name="monitor" interval="5" requires="fencing"/><op id="s" name="start" interval="0" requires="nothing"/>
    </operations></primitive></resources>)");
  CHECK(document.root().select_nodes("//nvpair").size() == 1);
  CHECK(document.root().select_node("//primitive/meta_attributes/nvpair[@name='requires'][@value='nothing']"));
}

TEST_CASE("unknown elements in the status section are skipped", "[cib]") {
  const auto document = cib_with("", "<other/><node_state id='1'><other/><lrm id='1'/></node_state>");
  CHECK(document.root().select_node("status/node_state/lrm"));
  CHECK_FALSE(document.root().select_node("//other"));
}

TEST_CASE("a tag may name a node, and an unknown member is reported", "[cib]") {
  const std::string tag = "<tags><tag id='t'><obj_ref id='1'/></tag></tags>";
  const auto document = cib_with("<nodes><node id='1' uname='n1' type='normal'/></nodes>" + tag);
  CHECK_FALSE(verify_reports(document, relevo::msg::cib::unknown_tag_member));
  CHECK(verify_reports(cib_with(tag), relevo::msg::cib::unknown_tag_member));
}

TEST_CASE("a newer schema and a property without effect are reported", "[cib]") {
  const auto is_too_new = [](const std::string& attributes) {
    return verify_reports(relevo::cib::sample::document("<cib " + attributes + "><configuration/></cib>"),
                          relevo::msg::cib::newer_format);
  };
  CHECK_FALSE(is_too_new("validate-with='pacemaker-4.0' crm_feature_set='3.20.5'"));
  CHECK_FALSE(is_too_new("validate-with='pacemaker-3.10'"));
  CHECK(is_too_new("validate-with='pacemaker-9.0'"));
  CHECK(is_too_new("crm_feature_set='3.21.0'"));
  CHECK(verify_reports(cib_with("<crm_config><cluster_property_set id='s'><nvpair id='p' name='load-threshold' "
                                "value='5%'/></cluster_property_set></crm_config>"),
                       relevo::msg::model::option_has_no_effect));
}

TEST_CASE("a CIB in ISO-8859-1 or UTF-16 is read", "[cib]") {
  const std::string latin1 = "<cib update-user='ni\xf1o'>\r<configuration/>\r</cib>";
  std::string little_endian = "\xff\xfe", big_endian = "\xfe\xff";
  for (const char byte : "<?xml version='1.0' encoding='UTF-16'?>" + latin1) {
    little_endian += {byte, '\0'};
    big_endian += {'\0', byte};
  }
  for (const auto& text : {"<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>" + latin1, little_endian, big_endian}) {
    CHECK(std::string(relevo::cib::sample::document(text).root().attribute("update-user").value()) == "niño");
    CHECK(relevo::cib::Document::take(text).value().text() == relevo::cib::sample::document(text).text());
  }
}
