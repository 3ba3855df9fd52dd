// Applies a change to a copy, and compares everything but the attributes.
#include "resmgr/controller/replica/attribute_changes.hpp"

#include <string>

#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::controller {
namespace {

/// Returns the configuration as text, without the parts that an agent may change.
std::string text_without_attributes(const cib::Document& cib, bool by_crm_attribute) {
  std::string text(xml::attribute_or(cib.root(), "admin_epoch"));
  for (const auto& section : cib.root().child("configuration").children()) {
    const std::string_view name = section.name();
    if (name != "nodes" && name != "crm_config") text += xml::print(section, xml::Style::compact);
  }
  for (const auto& node : cib.section("nodes").children("node"))
    for (const char* name : {"id", "uname", "type"}) text.append(xml::attribute_or(node, name)).push_back('\n');
  for (const auto& set : cib.section("crm_config").children())
    for (const auto& entry : set.children()) {
      const auto name = xml::attribute_or(entry, "name");
      // A cluster option never counts as an attribute, whichever set contains it.
      const bool is_agent_entry = by_crm_attribute && xml::attribute_or(set, "id") != "cib-bootstrap-options" &&
                                  !name.empty() && model::find_option(model::cluster_options(), name) == nullptr;
      if (!is_agent_entry) text += xml::print(entry, xml::Style::compact);
    }
  return text;
}

}  // namespace

bool changes_only_attributes(const cib::Document& cib, const cib::Change& change) {
  const auto applied = cib::apply(cib, change);
  const bool by_crm_attribute = change.client == "crm_attribute";
  return applied &&
         text_without_attributes(applied->document, by_crm_attribute) == text_without_attributes(cib, by_crm_attribute);
}

}  // namespace relevo::controller
