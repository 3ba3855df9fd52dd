// The settings of one resource as the scheduler sees them. Code that has no ClusterState uses this for its decisions.
#pragma once

#include <pugixml.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::scheduler {

/// A primitive or a collection, with its template, its parents and `rsc_defaults`. Their rules are evaluated for the
/// resource's agent at the given time. The document must outlive this object. An empty node has only default values.
class EvaluatedResource {
 public:
  EvaluatedResource(const pugi::xml_node& element, LocalTime now) : element_(element), now_(now) {}

  /// Returns the meta attribute from which the scheduler reads the option of this name, or an empty string.
  [[nodiscard]] std::string meta(std::string_view name) const { return find_meta(element_, name); }
  /// Returns the value that `rsc_defaults` has for the resource, even if the resource overrides it.
  [[nodiscard]] std::string default_meta(std::string_view name) const { return find_meta({}, name); }
  /// Returns whether the target role is Stopped.
  [[nodiscard]] bool is_disabled() const;
  /// Returns whether the resource is a promotable clone.
  [[nodiscard]] bool is_promotable_clone() const;

 private:
  [[nodiscard]] std::string find_meta(pugi::xml_node first_owner, std::string_view name) const;

  pugi::xml_node element_;
  LocalTime now_;
};

/// Returns the instance attribute that the agent of a primitive receives on a node, or an empty string. If the node is
/// empty or unknown, the first node that has a value counts. A primitive with rules costs a read_cluster_state().
[[nodiscard]] std::string parameter_on(const cib::Document& document, const pugi::xml_node& primitive,
                                       std::string_view name, std::string_view node, LocalTime now);
/// Returns every value that an instance attribute of a primitive can have, on any node and at any time.
/// A test for a conflict needs all of them.
[[nodiscard]] std::vector<std::string> possible_parameters(const pugi::xml_node& primitive, std::string_view name);

}  // namespace relevo::scheduler
