// Maps CIB elements to the JSON objects of pcs 0.12. Scripts and Ansible roles read these keys.
#include "cli/compat/pcs/config_json.hpp"

#include <algorithm>
#include <cctype>

#include <nlohmann/json.hpp>

#include "cli/compat/pcs/property.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::pcs {
namespace {

using ConfigJson = nlohmann::ordered_json;

/// Returns an object with the attributes that `fields` lists. A missing attribute is null.
/// A field is `key:attribute`, or only the attribute if the key is its name with '_' for '-'.
ConfigJson attribute_fields(const pugi::xml_node& element, std::string_view fields) {
  auto out = ConfigJson::object();
  for (const auto& field : words(fields)) {
    auto key = field.substr(0, field.find(':'));
    std::replace(key.begin(), key.end(), '-', '_');
    const auto name = field.substr(field.find(':') + 1);
    const auto value = xml::attribute(element, name);
    if (!value)
      out[key] = nullptr;
    else if (name == "sequential" || name == "require-all" || name == "symmetrical")
      out[key] = parse_bool(*value).value_or(false);
    else if (name.ends_with("-instance"))
      out[key] = parse_int(*value).value_or(0);
    else
      out[key] = name.ends_with("role") ? edit::canonical_role(*value) : std::string(*value);
  }
  return out;
}

ConfigJson options_object(const pugi::xml_node& element) {
  auto out = ConfigJson::object();
  for (const auto& [name, value] : attributes_of(element)) out[name] = value;
  return out;
}

ConfigJson id_and_options(const pugi::xml_node& element) {
  if (!element) return nullptr;
  return {{"id", element.attribute("id").value()}, {"options", options_object(element)}};
}

/// Converts each element with `convert(element, more...)`.
template <class Elements, class Convert, class... More>
ConfigJson json_list(const Elements& elements, Convert convert, const More&... more) {
  auto list = ConfigJson::array();
  for (const auto& element : elements) list.push_back(convert(element, more...));
  return list;
}

ConfigJson id_json(const pugi::xml_node& element) { return element.attribute("id").value(); }

std::string json_document(const ConfigJson& json) {
  return json.dump(2, ' ', true, ConfigJson::error_handler_t::replace) + "\n";
}

const char* in_effect_name(std::optional<rules::RuleState> state) {
  if (!state) return "UNKNOWN";
  return *state == rules::RuleState::expired     ? "EXPIRED"
         : *state == rules::RuleState::in_effect ? "IN_EFFECT"
                                                 : "NOT_YET_IN_EFFECT";
}

ConfigJson resource_set_json(const pugi::xml_node& set) {
  auto out = attribute_fields(set, "set_id:id sequential require-all ordering action role score kind");
  out["resources_ids"] = json_list(set.children("resource_ref"), id_json);
  return out;
}

/// The fields of one type of constraint. `resources` applies to a constraint without sets.
struct ConstraintFields {
  std::string_view type, resources, attributes;
};

constexpr ConstraintFields constraint_fields[] = {
    {"location", "resource_id:rsc resource_pattern:rsc-pattern role", "constraint_id:id score node"},
    {"colocation",
     "resource_id:rsc with_resource_id:with-rsc node-attribute resource_role:rsc-role with_resource_role:with-rsc-role "
     "resource_instance:rsc-instance with_resource_instance:with-rsc-instance",
     "constraint_id:id score influence"},
    {"order",
     "first_resource_id:first then_resource_id:then first-action then-action first_resource_instance:first-instance "
     "then_resource_instance:then-instance",
     "constraint_id:id symmetrical require-all score kind"},
    {"ticket", "resource_id:rsc role:rsc-role", "constraint_id:id ticket loss-policy"}};

ConfigJson constraint_json(const pugi::xml_node& constraint, const ConstraintFields& fields,
                           const RuleListing& listing) {
  auto out = constraint.child("resource_set")
                 ? ConfigJson{{"resource_sets", json_list(constraint.children("resource_set"), resource_set_json)}}
                 : attribute_fields(constraint, fields.resources);
  auto& attributes = out["attributes"] = attribute_fields(constraint, fields.attributes);
  const bool is_location = fields.type == "location";
  if (is_location) attributes["rules"] = json_list(constraint.children("rule"), condition_json, listing);
  if (is_location || fields.type == "colocation")
    attributes["lifetime"] = json_list(constraint.child("lifetime").children("rule"), condition_json, listing);
  if (is_location) attributes.update(attribute_fields(constraint, "resource-discovery"));
  return out;
}

/// Adds a list of the owner's nvpair sets for each tag.
ConfigJson with_nvsets(ConfigJson out, const pugi::xml_node& owner, std::initializer_list<const char*> tags) {
  for (const auto* tag : tags) out[tag] = json_list(owner.children(tag), nvset_json, RuleListing());
  return out;
}

ConfigJson alert_filter_json(const pugi::xml_node& select) {
  ConfigJson out;
  if (!select) return out;
  for (const std::string kind : {"nodes", "fencing", "resources", "attributes"})
    out[kind] = !xml::child(select, "select_" + kind).empty();
  out["attributes_select"] =
      json_list(select.child("select_attributes").children("attribute"), attribute_fields, "id name");
  return out;
}

ConfigJson alert_json(const pugi::xml_node& alert) {
  auto out = attribute_fields(alert, "id path description");
  out["recipients"] = json_list(alert.children("recipient"), [](const pugi::xml_node& recipient) {
    return with_nvsets(attribute_fields(recipient, "id value description"), recipient,
                       {"meta_attributes", "instance_attributes"});
  });
  out["select"] = alert_filter_json(alert.child("select"));
  return with_nvsets(std::move(out), alert, {"meta_attributes", "instance_attributes"});
}

ConfigJson property_description_json(const std::string& name) {
  const auto& option = *model::find_option(model::cluster_options(), model::canonical_name(name));
  return {{"name", name},
          {"shortdesc", option.description},
          {"longdesc", nullptr},
          {"type", property_type_name(option.type)},
          {"default", option.default_value.empty() ? ConfigJson() : ConfigJson(option.default_value)},
          {"enum_values", option.choices.empty() ? ConfigJson() : ConfigJson(split(option.choices, '|'))},
          {"required", false},
          {"advanced", !option.has_effect},
          {"deprecated", false},
          {"deprecated_by", ConfigJson::array()},
          {"deprecated_desc", nullptr},
          {"unique_group", nullptr},
          {"reloadable", false}};
}

}  // namespace

nlohmann::ordered_json condition_json(const pugi::xml_node& condition, const RuleListing& listing) {
  if (!condition) return nullptr;
  std::string type = condition.name();
  for (char& c : type) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  auto operands = ConfigJson::array();
  for (auto operand = xml::first_element(condition); operand && type == "RULE"; operand = xml::next_element(operand))
    operands.push_back(condition_json(operand, listing));
  return {{"id", id_json(condition)},
          {"type", type},
          {"in_effect", in_effect_name(listing.state_of(condition))},
          {"options", options_object(condition)},
          {"date_spec", id_and_options(condition.child("date_spec"))},
          {"duration", id_and_options(condition.child("duration"))},
          {"expressions", std::move(operands)},
          {"as_string", edit::rule_as_argument(condition)}};
}

nlohmann::ordered_json nvset_json(const pugi::xml_node& set, const RuleListing& listing) {
  auto out = id_and_options(set);
  out["rule"] = condition_json(set.child("rule"), listing);
  out["nvpairs"] = json_list(nvpairs_by_name(set), attribute_fields, "id name value");
  return out;
}

std::string constraints_json(const std::vector<pugi::xml_node>& constraints, const RuleListing& listing) {
  ConfigJson out;
  for (const auto& fields : constraint_fields) {
    const std::string type(fields.type);
    out[type] = ConfigJson::array();
    out[type + "_set"] = ConfigJson::array();
    for (const auto& constraint : constraints)
      if (constraint.name() == "rsc_" + type)
        out[constraint.child("resource_set") ? type + "_set" : type].push_back(
            constraint_json(constraint, fields, listing));
  }
  return json_document(out);
}

std::string defaults_json(const std::vector<pugi::xml_node>& sets, const RuleListing& listing) {
  return json_document(
      {{"instance_attributes", ConfigJson::array()}, {"meta_attributes", json_list(sets, nvset_json, listing)}});
}

std::string properties_json(const std::vector<pugi::xml_node>& sets) {
  return json_document({{"nvsets", json_list(sets, nvset_json, RuleListing())}});
}

std::string tags_json(const std::vector<pugi::xml_node>& tags) {
  const auto tag_json = [](const pugi::xml_node& tag) {
    return ConfigJson{{"id", id_json(tag)}, {"idref_list", json_list(tag.children("obj_ref"), id_json)}};
  };
  return json_document({{"tags", json_list(tags, tag_json)}});
}

std::string alerts_json(const pugi::xml_node& alerts) {
  return json_document({{"alerts", json_list(alerts.children("alert"), alert_json)}});
}

std::string nodes_json(const pugi::xml_node& nodes) {
  const auto node_json = [](const pugi::xml_node& node) {
    return with_nvsets(attribute_fields(node, "id uname description score type"), node,
                       {"instance_attributes", "utilization"});
  };
  return json_document({{"nodes", json_list(nodes.children("node"), node_json)}});
}

std::string property_metadata_json(const std::vector<std::string>& names) {
  return json_document({{"properties_metadata", json_list(names, property_description_json)},
                        {"readonly_properties", edit::cluster_maintained_properties()}});
}

}  // namespace relevo::cli::pcs
