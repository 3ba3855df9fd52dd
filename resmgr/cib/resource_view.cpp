// Finds the template, and leaves the precedence of attribute sets to rules::AttributeReader.
#include "resmgr/cib/resource_view.hpp"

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

std::string ResourceView::parameter(std::string_view name) const {
  return std::string(
      rules::AttributeReader(element_).preferred_value({element_, template_}, "instance_attributes", name));
}

std::string ResourceView::own_meta(std::string_view name) const {
  rules::AttributeReader reader(element_);
  return std::string(reader.unconditional_value({element_, template_}, "meta_attributes", name).value_or(""));
}

}  // namespace relevo::cib
