// Finds the template from which a primitive takes its agent and its default settings.
#pragma once

#include <pugixml.hpp>

#include "common/xml/tree.hpp"

namespace relevo::cib {

/// Returns the template of the primitive. Returns an empty node if it has none, or is not inside a resources section.
[[nodiscard]] inline pugi::xml_node template_of(const pugi::xml_node& primitive) {
  const auto id = xml::attribute(primitive, "template");
  if (!id) return {};
  auto section = primitive.parent();
  while (section && std::string_view(section.name()) != "resources") section = section.parent();
  return xml::child(section, "template", id);
}

/// Returns the element that names the agent of the primitive: its template, or else the primitive itself.
[[nodiscard]] inline pugi::xml_node agent_element_of(const pugi::xml_node& primitive) {
  const auto base = template_of(primitive);
  return base ? base : primitive;
}

}  // namespace relevo::cib
