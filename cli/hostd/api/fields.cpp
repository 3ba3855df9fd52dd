// Builds form fields from agent metadata and meta attributes, and checks values against their types.
#include "cli/hostd/api/fields.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/via.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

bool is_for_clones(std::string_view option) {
  constexpr std::array others{"globally-unique", "interleave", "notify", "ordered"};
  return option.starts_with("clone-") || option.starts_with("promot") ||
         std::find(others.begin(), others.end(), option) != others.end();
}

bool is_whole_number(std::string_view text) {
  if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

bool is_boolean_text(const std::string& text) {
  constexpr std::array words{"true", "false", "yes", "no", "on", "off", "1", "0"};
  return std::any_of(words.begin(), words.end(), [&](const char* word) { return equals_ignoring_case(text, word); });
}

/// Returns the description of a meta attribute for forms, or an empty message if the catalogue has none.
UserMessage description_of(std::string_view meta_attribute) {
  static const std::map<std::string_view, MessageCode<0>> descriptions{
      {"allow-migrate", msg::api::meta_allow_migrate},
      {"allow-unhealthy-nodes", msg::api::meta_allow_unhealthy_nodes},
      {"clone-max", msg::api::meta_clone_max},
      {"clone-min", msg::api::meta_clone_min},
      {"clone-node-max", msg::api::meta_clone_node_max},
      {"critical", msg::api::meta_critical},
      {"failure-timeout", msg::api::meta_failure_timeout},
      {"globally-unique", msg::api::meta_globally_unique},
      {"interleave", msg::api::meta_interleave},
      {"is-managed", msg::api::meta_is_managed},
      {"maintenance", msg::api::meta_maintenance},
      {"migration-threshold", msg::api::meta_migration_threshold},
      {"multiple-active", msg::api::meta_multiple_active},
      {"notify", msg::api::meta_notify},
      {"ordered", msg::api::meta_ordered},
      {"priority", msg::api::meta_priority},
      {"promotable", msg::api::meta_promotable},
      {"promoted-max", msg::api::meta_promoted_max},
      {"promoted-node-max", msg::api::meta_promoted_node_max},
      {"relevo-check-command", msg::doctor::meta_check_command},
      {"relevo-drain", msg::http_api::change_meta_relevo_drain},
      {"relevo-kill-after", msg::readiness::meta_kill_after},
      {"relevo-local-files", msg::readiness::meta_local_files},
      {"relevo-parallel-addresses", msg::via::meta_parallel_addresses},
      {"relevo-start-alone", msg::api::meta_relevo_start_alone},
      {"relevo-takeover-check", msg::http_api::change_meta_relevo_takeover_check},
      {"relevo-trial-interval", msg::readiness::meta_trial_interval},
      {"requires", msg::api::meta_requires},
      {"resource-stickiness", msg::api::meta_resource_stickiness},
  };
  const auto found = descriptions.find(meta_attribute);
  return found == descriptions.end() ? UserMessage() : found->second();
}

}  // namespace

edit::AgentParameter field_of(const model::ClusterOption& option) {
  edit::AgentParameter field;
  field.name = option.name;
  field.longdesc = option.description;
  field.type = option.type == model::OptionType::boolean   ? "boolean"
               : option.type == model::OptionType::integer ? "integer"
                                                           : "string";
  field.default_value = option.default_value;
  if (!option.choices.empty()) field.choices = split(option.choices, '|');
  return field;
}

Fields meta_attribute_fields(std::string_view kind) {
  const bool is_clone = kind == "clone" || kind == "master";
  Fields fields;
  for (const auto& one : model::meta_attributes()) {
    // The web UI sets target-role with its enable and disable actions. Aliases, and the attributes that define remote
    // nodes or concern containers, are not offered.
    if (one.name == "target-role" || !one.alias_of.empty() || one.name.starts_with("remote-") ||
        one.name.starts_with("container-"))
      continue;
    if (!is_clone && is_for_clones(one.name)) continue;
    fields.push_back(field_of(one));
  }
  return fields;
}

json fields_json(const Fields& fields) {
  auto list = json::array();
  for (const auto& one : fields)
    list.push_back({{"name", one.name},
                    {"about", one.longdesc.empty() ? one.shortdesc : one.longdesc},
                    {"type", one.type},
                    {"default", one.default_value},
                    {"required", one.required},
                    {"choices", one.choices},
                    {"secret", one.secret || model::is_secret(one.name)}});
  return list;
}

json meta_attribute_fields_json(std::string_view kind, MessageIndex& index) {
  auto fields = meta_attribute_fields(kind);
  for (auto& field : fields)
    if (const auto description = description_of(field.name); !description.empty())
      field.longdesc = index.add(description);
  return fields_json(fields);
}

FieldErrors validate_fields(const Fields& fields, const edit::Pairs& entered, bool is_new) {
  FieldErrors errors;
  for (const auto& field : fields) {
    const auto found =
        std::find_if(entered.begin(), entered.end(), [&](const auto& pair) { return pair.first == field.name; });
    const bool is_missing = found == entered.end() ? is_new : found->second.empty();
    if (is_missing && field.required && field.default_value.empty())
      errors[field.name] = {"required", msg::api::field_required()};
    if (is_missing || found == entered.end()) continue;
    if (field.type == "integer" && !is_whole_number(found->second))
      errors[field.name] = {"integer", msg::api::field_integer()};
    if (field.type == "boolean" && !is_boolean_text(found->second))
      errors[field.name] = {"boolean", msg::api::field_boolean()};
  }
  return errors;
}

}  // namespace relevo::cli::hostd::api
