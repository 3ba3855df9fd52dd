// Validates cluster properties and builds the CIB operations for them, including their aliases.
#include "resmgr/edit/properties.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/model.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/maintained_properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/value_removal.hpp"
#include "resmgr/edit/watchdog_properties.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

/// Returns the operations that set one property. A new nvpair in a set without a rule gets the shortened ID that pcs
/// generates (see name_for_id()). `new_ids` collects these IDs, because two names can have the same short form.
std::vector<cib::Operation> set_property(const cib::Document& document, const std::string& name,
                                         const std::string& value, std::set<std::string>& new_ids) {
  auto owner = cib::edit::section_pairs(document, "crm_config");
  const auto set = main_property_set(document);
  // A value in cib-bootstrap-options overrides the other sets, so they stay unchanged.
  if (xml::attribute(set, "id") == owner.new_block_id && !set.child("rule")) owner.set = owner.new_block_id;
  if (cib::edit::pair_value(owner, name) || set.child("rule")) return cib::edit::set_pair(document, owner, name, value);
  const std::string block(xml::attribute_or(set, "id", owner.new_block_id));
  std::string suffix(name_for_id(name));
  std::erase_if(suffix, [](char c) { return !xml::is_name_char(c) || c == ':'; });
  auto id = cib::edit::free_id(document, fmt::format("{}-{}", block, suffix));
  for (int n = 1; !new_ids.insert(id).second; ++n)
    id = cib::edit::free_id(document, fmt::format("{}-{}-{}", block, suffix, n));
  return {{cib::Verb::modify, "crm_config",
           fmt::format("<crm_config><cluster_property_set id=\"{}\"><nvpair id=\"{}\" name=\"{}\" value=\"{}\"/>"
                       "</cluster_property_set></crm_config>",
                       xml::escape(block), xml::escape(id), xml::escape(name), xml::escape(value))}};
}

/// Returns the other names of the same option that are set, such as `fencing-enabled` for `stonith-enabled`.
std::vector<std::string> aliases_in(const std::map<std::string, std::string>& values, const std::string& name) {
  std::vector<std::string> aliases;
  for (const auto alias : model::accepted_names(name))
    if (alias != name && values.contains(std::string(alias))) aliases.emplace_back(alias);
  return aliases;
}

/// Removes an option under all of its names from one property set.
void unset_property(const EditContext& context, const std::map<std::string, std::string>& values,
                    const std::string& name, EditResult& change) {
  auto names = aliases_in(values, name);
  if (!values.contains(name) && names.empty()) change.add_forceable_error(context, msg::edit::property_not_set(name));
  names.push_back(name);
  change.add(removal_operations(
      "crm_config", pairs_to_remove(context.document.section("crm_config"), "cluster_property_set", names, change)));
  // pcs creates the main set even if it stays empty. A running cluster is spared that change.
  if (!context.live && !main_property_set(context.document))
    change.operations.push_back({cib::Verb::modify, "crm_config",
                                 R"(<crm_config><cluster_property_set id="cib-bootstrap-options"/></crm_config>)"});
}

bool has_fence_device(const cib::Document& document) {
  const auto all = primitives_in(document.section("resources"));
  return std::any_of(all.begin(), all.end(),
                     [](const auto& one) { return model::is_fence_class(agent_of(one).standard); });
}

}  // namespace

EditResult set_properties(const EditContext& context, const Pairs& pairs) {
  EditResult change;
  const auto values = properties(context.document);
  std::set<std::string> new_ids;
  for (const auto& [name, value] : pairs) {
    if (const auto old_name = model::canonical_name(name); value_or(pairs, old_name, value) != value)
      change.add_error(msg::pcs_config::aliases_conflict(name, old_name));
    if (value.empty()) {
      unset_property(context, values, name, change);
      continue;
    }
    if (const auto ok = model::check_option(name, value); !ok) change.add_forceable_error(context, ok.error().reason);
    const bool turns_fencing_on =
        (name == "stonith-enabled" || name == "fencing-enabled") && parse_bool(value).value_or(false);
    if (turns_fencing_on && context.live && !has_fence_device(context.document) &&
        !cib::assumes_self_reset(context.document))
      change.warnings.push_back(msg::edit::no_fence_device());
    check_watchdog_property(context, name, value, change);
    if (auto warning = model::property_warning(name, value); !warning.empty())
      change.warnings.push_back(std::move(warning));
    // An alias with another value could take precedence over the new one.
    for (const auto& alias : aliases_in(values, name))
      change.add(set_property(context.document, alias, value, new_ids));
    change.add(set_property(context.document, name, value, new_ids));
  }
  return change;
}

EditResult unset_properties(const EditContext& context, const std::vector<std::string>& names) {
  EditResult change;
  const auto values = properties(context.document);
  for (const auto& name : names) unset_property(context, values, name, change);
  return change;
}

const std::set<std::string>& cluster_maintained_properties() {
  static const std::set<std::string> names(cib::maintained_properties.begin(), cib::maintained_properties.end());
  return names;
}

pugi::xml_node main_property_set(const cib::Document& document) {
  const auto section = document.section("crm_config");
  const auto bootstrap = xml::child(section, "cluster_property_set", "cib-bootstrap-options");
  return bootstrap ? bootstrap : section.child("cluster_property_set");
}

std::map<std::string, std::string> properties(const cib::Document& document) {
  std::map<std::string, std::string> values;
  const auto section = document.section("crm_config");
  rules::AttributeReader reader(section);
  auto sets = reader.sets({section}, "cluster_property_set");
  std::erase_if(sets, cib::is_apply_record);
  // A value that depends on a rule is listed only if the property has no other value.
  std::ranges::stable_partition(sets, [](const pugi::xml_node& set) { return !set.child("rule"); });
  for (const auto& set : sets)
    for (const auto& setting : reader.settings_in(set)) values.emplace(setting.name, setting.value);
  return values;
}

}  // namespace relevo::edit
