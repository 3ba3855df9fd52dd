// Converts each form of an ACL permission to an XPath expression.
#pragma once

#include <string>

#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"

namespace relevo::cib {

/// Returns the expression that selects the elements of an `acl_permission`.
[[nodiscard]] inline std::string permission_xpath(const pugi::xml_node& permission) {
  if (const auto xpath = xml::attribute(permission, "xpath")) return std::string(*xpath == "/" ? "/cib" : *xpath);
  auto xpath = fmt::format("//{}", xml::attribute_or(permission, "object-type", "*"));
  if (const auto id = xml::attribute(permission, "reference"))
    xpath += fmt::format("[@id={}]", xml::xpath_literal(*id).value_or(""));
  if (const auto name = xml::attribute(permission, "attribute")) xpath += fmt::format("[@{}]", *name);
  return xpath;
}

}  // namespace relevo::cib
