// Converts sections of the CIB to JSON.
#include "cli/hostd/api/settings_lists.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/constraints.hpp"
#include "cli/hostd/api/fields.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

std::vector<std::string> constrained_resources(const pugi::xml_node& constraint) {
  std::vector<std::string> ids;
  for (const auto* name : {"rsc", "with-rsc", "first", "then"})
    if (const auto id = xml::attribute(constraint, name)) ids.emplace_back(*id);
  for (const auto& set : constraint.children("resource_set"))
    for (const auto& member : set.children("resource_ref")) ids.emplace_back(xml::attribute_or(member, "id"));
  return ids;
}

json alert_parameters(const pugi::xml_node& alert) {
  auto list = json::array();
  for (const auto& set : alert.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair")) {
      const auto name = xml::attribute_or(pair, "name"), value = xml::attribute_or(pair, "value");
      const bool is_hidden = model::is_secret(name) || model::without_embedded_secrets(value) != value;
      list.push_back({{"name", name}, {"value", is_hidden ? "" : value}, {"secret", is_hidden}});
    }
  return list;
}

}  // namespace

json list_properties(const cib::Document& document) {
  const auto configured = edit::properties(document);
  const auto lookup = [&](std::string_view name) -> std::optional<std::string_view> {
    const auto found = configured.find(std::string(name));
    if (found == configured.end()) return std::nullopt;
    return found->second;
  };
  auto list = json::array();
  for (const auto& option : model::cluster_options()) {
    if (!option.alias_of.empty() || edit::cluster_maintained_properties().contains(std::string(option.name))) continue;
    const auto value = model::configured_value(option.name, lookup);
    if (!value && !option.has_effect) continue;
    json field = fields_json({field_of(option)}).front();
    field["value"] = value.value_or("");
    field["configured"] = value.has_value();
    list.push_back(std::move(field));
  }
  return {{"properties", std::move(list)}};
}

json list_constraints(const cib::Document& document) {
  constexpr std::string_view element_prefix = "rsc_";
  auto list = json::array();
  for (const auto& constraint : document.section("constraints").children()) {
    const std::string_view element = constraint.name();
    if (!element.starts_with(element_prefix)) continue;
    auto attributes = json::object();
    for (const auto& attribute : constraint.attributes()) attributes[attribute.name()] = attribute.value();
    const std::string id(xml::attribute_or(constraint, "id"));
    const auto description = describe_constraint(constraint);
    list.push_back({{"id", id},
                    {"type", element.substr(element_prefix.size())},
                    {"resources", constrained_resources(constraint)},
                    {"attributes", std::move(attributes)},
                    {"text", description["text"]},
                    {"said", description},
                    {"edit", editable_attributes(document, id)}});
  }
  return {{"constraints", std::move(list)}};
}

std::string level_target(const pugi::xml_node& level) {
  if (const auto pattern = xml::attribute(level, "target-pattern")) return fmt::format("regexp%{}", *pattern);
  if (const auto name = xml::attribute(level, "target-attribute"))
    return fmt::format("attrib%{}={}", *name, xml::attribute_or(level, "target-value"));
  return std::string(xml::attribute_or(level, "target"));
}

json list_fencing(const cib::Document& document) {
  auto devices = json::array(), levels = json::array();
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (const auto agent = edit::agent_of(primitive); model::is_fence_class(agent.standard))
      devices.push_back({{"id", xml::attribute_or(primitive, "id")}, {"agent", edit::to_string(agent)}});
  for (const auto& level : document.section("fencing-topology").children("fencing-level"))
    levels.push_back({{"id", xml::attribute_or(level, "id")},
                      {"level", xml::attribute_or(level, "index")},
                      {"target", level_target(level)},
                      {"devices", split(xml::attribute_or(level, "devices"), ',')}});
  return {{"devices", std::move(devices)}, {"levels", std::move(levels)}};
}

json list_alerts(const cib::Document& document) {
  auto list = json::array();
  for (const auto& alert : document.section("alerts").children("alert")) {
    auto recipients = json::array();
    for (const auto& recipient : alert.children("recipient"))
      recipients.push_back({{"id", xml::attribute_or(recipient, "id")},
                            {"value", model::without_embedded_secrets(xml::attribute_or(recipient, "value"))},
                            {"description", xml::attribute_or(recipient, "description")}});
    list.push_back({{"id", xml::attribute_or(alert, "id")},
                    {"path", xml::attribute_or(alert, "path")},
                    {"description", xml::attribute_or(alert, "description")},
                    {"parameters", alert_parameters(alert)},
                    {"recipients", std::move(recipients)}});
  }
  return {{"alerts", std::move(list)}};
}

}  // namespace relevo::cli::hostd::api
