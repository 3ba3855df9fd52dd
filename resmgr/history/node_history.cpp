// Finds and creates the elements of an operation history.
#include "resmgr/history/node_history.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/history/entry_id.hpp"

namespace relevo::op_history {
namespace {

pugi::xml_node append_with_id(pugi::xml_node parent, const char* name, std::string_view id) {
  const auto element = parent.append_child(name);
  xml::set_attribute(element, "id", id);
  return element;
}

}  // namespace

Entry ResourceEntries::find(std::string_view entry_id) const {
  return Entry(xml::child(element_, Entry::element_name, entry_id));
}

Entry ResourceEntries::last() const { return find(last_id(id())); }

Entry ResourceEntries::last_failure() const { return find(last_failure_id(id())); }

Entry ResourceEntries::append(std::string_view entry_id) {
  return Entry(append_with_id(element_, Entry::element_name, entry_id));
}

ResourceEntries NodeHistory::find(std::string_view resource) const {
  return ResourceEntries(xml::child(resource_list(), ResourceEntries::element_name, resource));
}

bool NodeHistory::has_pending() const {
  for (const auto resource : resources())
    for (const auto entry : resource.entries())
      if (entry.is_pending()) return true;
  return false;
}

bool NodeHistory::create() {
  if (!node_state_) return false;
  auto lrm = node_state_.child("lrm");
  if (!lrm) lrm = append_with_id(node_state_, "lrm", xml::attribute_or(node_state_, "id"));
  if (!lrm.child("lrm_resources")) lrm.append_child("lrm_resources");
  return true;
}

ResourceEntries NodeHistory::append(std::string_view resource) {
  return ResourceEntries(append_with_id(resource_list(), ResourceEntries::element_name, resource));
}

}  // namespace relevo::op_history
