// The read-only view of a configured resource and its template, for code that describes resources.
//
// The view evaluates no rule and knows no default. Whether a resource is disabled, managed or promotable, and which
// parameter its agent receives, comes from scheduler::ClusterState or from resmgr/scheduler/input/evaluated.hpp.
#pragma once

#include <pugixml.hpp>
#include <string>
#include <string_view>

#include "common/xml/tree.hpp"

namespace relevo::cib {

/// A primitive, a collection or a template. The document must outlive the view. An empty node has only empty values.
class ResourceView {
 public:
  explicit ResourceView(const pugi::xml_node& element);

  /// Returns the template of a primitive, or an empty node.
  [[nodiscard]] pugi::xml_node template_element() const { return template_; }
  /// Return the parts of the agent's name. They are empty for a collection.
  [[nodiscard]] std::string_view agent_class() const { return agent_part("class"); }
  [[nodiscard]] std::string_view provider() const { return agent_part("provider"); }
  [[nodiscard]] std::string_view type() const { return agent_part("type"); }
  /// Returns whether the resource is a fence device.
  [[nodiscard]] bool is_fence_device() const;

  /// Returns an instance attribute of the resource or its template, or an empty string. Every rule counts as true.
  [[nodiscard]] std::string parameter(std::string_view name) const;
  /// Returns a meta attribute that the resource or its template has in a set without a rule, or an empty string.
  /// Use it for marks such as relevo-service, which members do not inherit.
  [[nodiscard]] std::string own_meta(std::string_view name) const;

 private:
  [[nodiscard]] std::string_view agent_part(const char* name) const {
    return xml::attribute_or(template_ ? template_ : element_, name);
  }

  pugi::xml_node element_, template_;
};

}  // namespace relevo::cib
