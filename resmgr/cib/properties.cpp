// Looks up cluster options in the property sets. resmgr/model supplies their types and defaults.
#include "resmgr/cib/properties.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cib {
namespace {

std::optional<std::string_view> in_set(const pugi::xml_node& set, std::string_view name) {
  // A rule depends on the time, and all nodes must read the same value at the same position in the total order.
  if (set.child("rule")) return std::nullopt;
  for (const auto& pair : set.children("nvpair")) {
    const auto value = xml::attribute_or(pair, "value");
    if (xml::attribute_or(pair, "name") == name && value != "#default") return value;
  }
  return std::nullopt;
}

/// Uses the scheduler's precedence: the bootstrap set, then the highest score, then the last set.
std::optional<std::string_view> by_exact_name(const Document& document, std::string_view name) {
  const auto config = document.section("crm_config");
  auto best = in_set(xml::child(config, "cluster_property_set", "cib-bootstrap-options"), name);
  if (best) return best;
  int best_score = 0;
  for (const auto& set : config.children("cluster_property_set")) {
    const auto value = in_set(set, name);
    if (!value) continue;
    const int score = model::parse_score(xml::attribute_or(set, "score", "0")).value_or(model::Score(0)).value;
    if (best && score < best_score) continue;
    best = value;
    best_score = score;
  }
  return best;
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
