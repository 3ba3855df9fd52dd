// Finds the template, and leaves the precedence of attribute sets to rules::AttributeReader.
#include "resmgr/cib/resource_view.hpp"

#include "common/base/text.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cib {

ResourceView::ResourceView(const pugi::xml_node& element) : element_(element) {
  const auto id = xml::attribute(element, "template");
  auto section = element.parent();
  while (id && section && std::string_view(section.name()) != "resources") section = section.parent();
  if (id) template_ = xml::child(section, "template", id);
}

bool ResourceView::is_fence_device() const { return model::is_fence_class(agent_class()); }

std::string ResourceView::own_value(const char* set_name, std::string_view name) const {
  rules::AttributeReader reader(element_);
  return std::string(std::string_view(set_name) == "meta_attributes"
                         ? reader.unconditional_value({element_, template_}, set_name, name).value_or("")
                         : reader.preferred_value({element_, template_}, set_name, name));
}

std::string ResourceView::meta(std::string_view name) const {
  return std::string(rules::AttributeReader(element_).inherited_meta(element_, name).value_or(rules::Setting()).value);
}

bool ResourceView::is_promotable() const {
  const std::string_view kind = element_.name();
  return kind == "master" || (kind == "clone" && parse_bool(meta("promotable")).value_or(false));
}

bool ResourceView::is_disabled() const { return equals_ignoring_case(meta("target-role"), "Stopped"); }

}  // namespace relevo::cib
