// Looks up cluster options in the property sets. resmgr/model supplies their types and defaults.
#include "resmgr/cib/properties.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cib {
namespace {

std::optional<std::string_view> in_set(const pugi::xml_node& set, std::string_view name) {
  for (const auto& pair : set.children("nvpair"))
    if (xml::attribute_or(pair, "name") == name) return pair.attribute("value").value();
  return std::nullopt;
}

std::optional<std::string_view> by_exact_name(const Document& document, std::string_view name) {
  const auto config = document.section("crm_config");
  if (const auto value = in_set(xml::child(config, "cluster_property_set", "cib-bootstrap-options"), name))
    return value;
  for (const auto& set : config.children("cluster_property_set"))
    if (const auto value = in_set(set, name)) return value;
  return std::nullopt;
}

}  // namespace

std::optional<std::string_view> property(const Document& document, std::string_view name) {
  return model::configured_value(name, [&](std::string_view exact) { return by_exact_name(document, exact); });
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
