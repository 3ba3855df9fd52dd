// The read-only view of a configured resource, for all code that describes resources. It resolves the template, the
// parents and `rsc_defaults`. Rules count as true. Only the scheduler evaluates them, for a node and a time.
//
// Code that edits or exports the configuration reads the elements as they are written instead.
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

  /// Returns an instance attribute of the resource or its template, or an empty string.
  [[nodiscard]] std::string parameter(std::string_view name) const { return own_value("instance_attributes", name); }
  /// Returns a meta attribute of the resource or its template, for the attributes that members do not inherit.
  [[nodiscard]] std::string own_meta(std::string_view name) const { return own_value("meta_attributes", name); }
  /// Returns a meta attribute, which can also come from the nearest parent or from `rsc_defaults`.
  [[nodiscard]] std::string meta(std::string_view name) const;
  /// Returns whether the resource is a promotable clone.
  [[nodiscard]] bool is_promotable() const;
  /// Returns whether the target role is Stopped.
  [[nodiscard]] bool is_disabled() const;

 private:
  [[nodiscard]] std::string_view agent_part(const char* name) const {
    return xml::attribute_or(template_ ? template_ : element_, name);
  }
  [[nodiscard]] std::string own_value(const char* set_name, std::string_view name) const;

  pugi::xml_node element_, template_;
};

}  // namespace relevo::cib
