// Treats the input as the permissions of a role, and checks that reading and writing agree with the evaluated rights.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "common/xml/tree.hpp"
#include "resmgr/access/authorize.hpp"
#include "resmgr/cib/acl/access_text.hpp"
#include "resmgr/cib/acl/policy.hpp"

using namespace relevo;

namespace {

void require(bool condition) {
  if (!condition) std::abort();
}

std::string cib_with_permissions(const std::string& permissions) {
  return "<cib><configuration><crm_config><cluster_property_set id='options'>"
         "<nvpair id='acl' name='enable-acl' value='true'/></cluster_property_set></crm_config><nodes/>"
         "<resources><group id='g'><primitive id='a' class='lsb' type='x' description='secret'/></group></resources>"
         "<constraints/><acls><acl_target id='alice'><role id='r'/></acl_target><acl_role id='r'>" +
         permissions + "</acl_role></acls></configuration><status/></cib>";
}

pugi::xml_node primitive_of(const cib::Document& document) { return xml::find(document.root(), "primitive", "a"); }

/// The view must be valid, and no change that is based on it may delete a denied element.
void check_view(const cib::acl::Policy& policy, const cib::Document& document, bool is_denied) {
  const auto view = acls::view_of(document, policy);
  require(cib::validate(view).has_value());
  if (!is_denied) return;
  require(primitive_of(view).empty());
  for (const auto& operation :
       {cib::Operation{cib::Verb::replace, "cib", view.text()}, cib::Operation{cib::Verb::erase, "", ""}})
    if (const auto change = acls::authorize_change(document, policy, {{operation}, "", "", "", {}}))
      require(!primitive_of(cib::apply(document, *change).value().document).empty());
}

void check_policy(const cib::acl::Policy& policy, const cib::Document& document) {
  using enum cib::acl::Notation;
  const auto rights = policy.evaluate(document.root());
  const bool is_denied = cib::acl::access_to(rights, primitive_of(document)) == cib::acl::Access::deny;
  for (const auto notation : {text, color, xml_namespace})
    require(!cib::acl::access_text(document.root(), rights, notation).empty());

  check_view(policy, document, is_denied);
  const auto visible = document.clone();
  require(policy.remove_unreadable(visible.root()).has_value() || is_denied);
  require(primitive_of(visible).empty() == is_denied);

  const auto changed = document.clone();
  require(policy.check_change(document.root(), changed.root()).has_value());
  xml::set_attribute(primitive_of(changed), "description", "new");
  require(!policy.check_change(document.root(), changed.root()) || !is_denied);
  primitive_of(changed).parent().remove_children();
  require(!policy.check_change(document.root(), changed.root()) || !is_denied);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto document = cib::Document::parse(cib_with_permissions(std::string(data, data + size)));
  if (!document) return 0;
  if (const auto policy = cib::acl::Policy::for_user(*document, {"alice"})) check_policy(*policy, *document);
  return 0;
}
