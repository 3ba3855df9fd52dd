// Tests which elements a user may read and change.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/cib/acl/policy.hpp"

using namespace relevo;
using cib::acl::Policy;

namespace {

std::string permission(const char* kind, const std::string& xpath) {
  return fmt::format(R"(<acl_permission id="{0}-{1}" kind="{0}" xpath="{2}"/>)", kind, xpath.size(), xpath);
}

/// Returns a CIB in which the user alice and the group staff have these permissions.
cib::Document cib_with(const std::string& permissions) {
  auto document = cib::Document::parse(R"(<cib><configuration>
    <crm_config><cluster_property_set id="s"><nvpair id="e" name="enable-acl" value="true"/></cluster_property_set>
    </crm_config>
    <resources><group id="g" description="text">
      <primitive id="a" class="lsb" type="x"/><primitive id="b" class="lsb" type="x"/>
    </group></resources>
    <acls><acl_target id="t" name="alice"><role id="r"/></acl_target><acl_group id="staff"><role id="r"/></acl_group>
      <acl_role id="r">)" + permissions +
                                       "</acl_role></acls></configuration></cib>");
  REQUIRE(document);
  return std::move(*document);
}

/// Checks the change that `edit` makes to the group, as alice.
Status change_group(const std::string& permissions, void (*edit)(pugi::xml_node)) {
  const auto before = cib_with(permissions), after = before.clone();
  edit(xml::find(after.root(), "group"));
  return Policy::for_user(before, {"alice"})->check_change(before.root(), after.root());
}

void change_first_member(pugi::xml_node group) { xml::set_attribute(group.first_child(), "type", "y"); }

bool can_read(const cib::Document& document, const cib::acl::User& user) {
  return Policy::for_user(document, user)->remove_unreadable(document.clone().root()).has_value();
}

}  // namespace

TEST_CASE("a user gets the roles of the matching target and groups", "[acl]") {
  const auto document = cib_with(permission("read", "/cib"));
  CHECK(can_read(document, {"alice"}));
  CHECK(can_read(document, {"bob", {"users", "staff"}}));
  CHECK_FALSE(can_read(document, {"staff"}));
  CHECK_FALSE(can_read(document, {"t"}));
  CHECK_FALSE(Policy::for_user(document, {"root"}));
  CHECK_FALSE(Policy::for_user(cib::Document(), {"alice"}));
}

TEST_CASE("a denied ancestor of a readable element keeps only its ID", "[acl]") {
  const auto document = cib_with(permission("read", "//*[@id='b']"));
  REQUIRE(Policy::for_user(document, {"alice"})->remove_unreadable(document.root()));
  CHECK(xml::print(document.root(), xml::Style::compact) ==
        R"(<cib><configuration><resources><group id="g"><primitive id="b" class="lsb" type="x"/></group>)"
        "</resources></configuration></cib>");
}

TEST_CASE("the deepest permission applies, and on one element deny precedes write and read", "[acl]") {
  CHECK(change_group(permission("deny", "/cib") + permission("write", "//group"), change_first_member));
  CHECK(change_group(permission("write", "/cib") + permission("read", "/cib"), change_first_member));
  CHECK_FALSE(change_group(permission("deny", "/cib") + permission("write", "/cib"), change_first_member));
}

TEST_CASE("an inherited right to write ends at a deny permission, but not at a read permission", "[acl]") {
  const auto permissions = permission("write", "/cib") + permission("read", "//group");
  CHECK(change_group(permissions, change_first_member));
  CHECK_FALSE(change_group(permissions + permission("deny", "//resources"), change_first_member));
}

TEST_CASE("a change must not move an element into or out of a permission", "[acl]") {
  CHECK_FALSE(change_group(permission("write", "//*[@type='x']"), change_first_member));
  CHECK_FALSE(change_group(permission("write", "//*[@type='y']"), change_first_member));
}

TEST_CASE("reordering needs write access to the parent", "[acl]") {
  const auto reorder = [](pugi::xml_node group) { group.append_move(group.first_child()); };
  CHECK(change_group(permission("write", "//group"), reorder));
  CHECK_FALSE(change_group(permission("write", "//primitive"), reorder));
}

TEST_CASE("a denied member prevents the deletion of its parent, and the error does not name it", "[acl]") {
  const auto result = change_group(permission("write", "/cib") + permission("deny", "//*[@id='b']"),
                                   [](pugi::xml_node group) { group.parent().remove_child(group); });
  REQUIRE_FALSE(result);
  CHECK(result.error().kind == ErrorKind::permission);
  CHECK(result.error().reason.argument("path").text() == "/cib/configuration/resources/group[@id='g']");
}

TEST_CASE("write access allows creating enclosing elements that have only an ID", "[acl]") {
  const auto nvpairs = permission("write", "//nvpair");
  CHECK(change_group(nvpairs,
                     [](pugi::xml_node group) { group.append_child("meta_attributes").append_child("nvpair"); }));
  CHECK_FALSE(change_group(nvpairs, [](pugi::xml_node group) {
    xml::set_attribute(group.append_child("meta_attributes").append_child("nvpair").parent(), "score", "1");
  }));
}

TEST_CASE("a permission that cannot be evaluated denies everything", "[acl]") {
  CHECK_FALSE(can_read(cib_with(permission("write", "/cib") + permission("deny", "//[")), {"alice"}));
}
