// Finds the elements that can have a description, and sets it.
#include "resmgr/edit/descriptions.hpp"

#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit {

Result<pugi::xml_node> find_describable_element(const cib::Document& document, const std::string& id) {
  const std::vector<std::string> kinds{"primitive", "group", "clone",     "master",   "bundle",         "template",
                                       "op",        "alert", "recipient", "acl_role", "acl_permission", "node"};
  for (const auto& kind : kinds)
    if (const auto element = xml::find(document.configuration(), kind, id)) return element;
  const auto other =
      document.configuration().find_node([&](const auto& node) { return xml::attribute(node, "id") == id; });
  if (!other) return fail(ErrorKind::not_found, msg::edit::id_missing(id));
  return fail(ErrorKind::invalid, msg::resource_edit::description_unsupported(id, other.name(), join(kinds, ", ")));
}

EditResult set_element_description(const EditContext& context, const std::string& id, const std::string& text) {
  EditResult change;
  const Draft draft(context.document);
  auto element = find_describable_element(draft.document(), id);
  if (!element)
    change.add_error(element.error().reason);
  else if (text.empty())
    element->remove_attribute("description");
  else
    xml::set_attribute(*element, "description", text);
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::edit
