// Looks up cluster options in the property sets. resmgr/model supplies their types and defaults.
#include "resmgr/cib/properties.hpp"

#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cib {

std::optional<std::string_view> property(const Document& document, std::string_view name) {
  const auto section = document.section("crm_config");
  rules::AttributeReader reader(section);
  // A rule depends on the time, and all nodes must read the same value at the same position in the total order.
  return model::configured_value(name, [&](std::string_view exact) {
    return reader.unconditional_value({section}, "cluster_property_set", exact);
  });
}

std::string_view text_option(const Document& document, std::string_view name) {
  return model::text_of(name, property(document, name));
}

bool bool_option(const Document& document, std::string_view name) {
  return model::bool_of(name, property(document, name));
}

int number_option(const Document& document, std::string_view name) {
  return model::score_of(name, property(document, name)).value;
}

Duration duration_option(const Document& document, std::string_view name) {
  return model::duration_of(name, property(document, name));
}

}  // namespace relevo::cib
