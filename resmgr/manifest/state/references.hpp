// Finds the references between objects, and those that cannot be resolved.
#pragma once

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// One use of an ID.
struct Reference {
  pugi::xml_node element;
  std::string attribute, id;
};

/// A reference of an object that cannot be resolved.
struct BrokenReference {
  enum class Problem : std::uint8_t { missing, invalid_member, repeated_member };
  Key owner;
  Reference reference;
  Problem problem = Problem::missing;
};

/// Returns whether the `id` attribute of the element names another element.
[[nodiscard]] bool is_reference_element(const pugi::xml_node& element);
/// Returns the IDs that the objects and their nested elements have.
[[nodiscard]] IdSet defined_ids(const Objects& objects);
/// Returns the references in and below an element.
[[nodiscard]] std::vector<Reference> references_in(const pugi::xml_node& top);
/// Returns the broken references of `objects`, except those that are also broken in `previous`.
[[nodiscard]] std::vector<BrokenReference> broken_references(const Objects& objects, const Objects& previous);

}  // namespace relevo::manifest
