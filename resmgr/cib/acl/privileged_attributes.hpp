// Detects a change of an attribute that acts as root or on other resources. resmgr/model/relevo_attributes.hpp says
// which attributes do.
#pragma once

#include <optional>
#include <string>

#include <pugixml.hpp>

#include "resmgr/model/relevo_attributes.hpp"

namespace relevo::cib::acl {

/// An attribute whose effect is not limited to the object that has it.
struct PrivilegedAttribute {
  std::string name;
  model::AttributeEffect effect;
};

/// Returns such an attribute that could have another value for some object in `after` than in `before`. Both are `cib`
/// elements. An object that is deleted takes its attributes with it, and a new one may inherit those that exist.
[[nodiscard]] std::optional<PrivilegedAttribute> changed_privileged_attribute(const pugi::xml_node& before,
                                                                              const pugi::xml_node& after);

}  // namespace relevo::cib::acl
