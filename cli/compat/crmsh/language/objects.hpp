// The objects of a configuration. An object is an element that one crm statement defines, such as a primitive.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/compat/crmsh/language/script.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::crmsh {

using Element = pugi::xml_node;
using Elements = std::vector<Element>;
using IdSet = std::set<std::string>;

/// Relates a statement to its element. For the fencing topology, the element is the section itself.
struct ObjectType {
  const char *keyword, *tag, *section;
};

/// Returns the types in the order of `configure show`. A member comes before its group or clone.
[[nodiscard]] const std::vector<ObjectType>& object_types();
/// Returns the entry of object_types() for an element, or null if the element is not an object.
[[nodiscard]] const ObjectType* type_of(Element element);
/// Returns the name by which commands select an object. It is the ID, except for nodes and the fencing topology.
[[nodiscard]] std::string name_of(Element object);
/// Returns a key that is unique in a configuration. A node or an ACL user may have the name of another object.
[[nodiscard]] std::string key_of(Element object);
/// Returns all objects in document order, except that members come before their group or clone.
[[nodiscard]] Elements objects_of(const cib::Document& document);
/// Returns the object with this name or ID. A node matches only if nothing else does. Errors: not_found.
Result<Element> find_object(const cib::Document& document, const std::string& name);

/// Returns the value of an XML attribute, or an empty string.
[[nodiscard]] std::string attr(Element element, const char* name);
/// Returns whether the element has one of the tags.
[[nodiscard]] bool has_tag(Element element, std::initializer_list<std::string_view> tags);
/// Returns the child elements, optionally only those with one tag. The caller may remove them while it iterates.
[[nodiscard]] Elements children_of(Element element, std::string_view tag = {});
/// Returns all elements below this one in document order, optionally only those with one tag.
[[nodiscard]] Elements descendants_of(Element element, std::string_view tag = {});
/// Returns the resources directly inside a group, clone or bundle.
[[nodiscard]] Elements members_of(Element container);
/// Removes the element from its parent.
void erase_element(Element element);
/// Returns whether the element is a group, clone or bundle.
[[nodiscard]] bool is_container(Element element);
/// Returns whether the element is a set of nvpairs.
[[nodiscard]] bool is_attribute_set(Element element);
/// Returns whether the `id` attribute of the element refers to another element, as in a tag or resource set.
[[nodiscard]] bool is_reference(Element element);
/// Returns the IDs that an id-ref, an ACL permission or a tag refers to.
[[nodiscard]] IdSet referenced_ids(const cib::Document& document);

}  // namespace relevo::cli::crmsh
