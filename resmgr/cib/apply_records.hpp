// Recognizes the property sets in which `relevo apply` keeps its own records. They contain no cluster properties.
#pragma once

#include <string_view>

#include <pugixml.hpp>

namespace relevo::cib {

/// The IDs of these sets and the names of their nvpairs start with this text.
inline constexpr std::string_view apply_record_prefix = "relevo-apply-";
/// The set with the owners of temporary settings (resmgr/temporary). With this prefix, release 0.4.0 also hides it.
inline constexpr std::string_view temporary_records_id = "relevo-apply-temporary";

/// Returns whether the element is one of these sets.
[[nodiscard]] inline bool is_apply_record(const pugi::xml_node& element) {
  return std::string_view(element.name()) == "cluster_property_set" &&
         std::string_view(element.attribute("id").value()).starts_with(apply_record_prefix);
}

}  // namespace relevo::cib
