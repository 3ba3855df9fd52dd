// Validates cluster properties and builds the CIB operations for them, including their aliases.
#include "resmgr/edit/properties.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/watchdog_properties.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::edit {
namespace {

/// Returns the operations that set one property. A new nvpair in a set without a rule gets the shortened ID that pcs
/// generates (see name_for_id()).
std::vector<cib::Operation> set_property(const cib::Document& document, const std::string& name,
                                         const std::string& value) {
  const auto owner = cib::edit::section_pairs(document, "crm_config");
  const auto set = owner.node.child("cluster_property_set");
  if (cib::edit::pair_value(owner, name) || set.child("rule"))
    return cib::edit::set_cluster_property(document, name, value);
  const std::string block(xml::attribute_or(set, "id", owner.new_block_id));
  const auto id = cib::edit::free_id(document, fmt::format("{}-{}", block, name_for_id(name)));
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

/// Removes an option under all of its names, so that its default applies again.
void unset_property(const EditContext& context, const std::map<std::string, std::string>& values,
                    const std::string& name, EditResult& change) {
  const auto aliases = aliases_in(values, name);
  for (const auto& alias : aliases) change.add(cib::edit::unset_cluster_property(context.document, alias));
  change.add(cib::edit::unset_cluster_property(context.document, name));
  if (!values.contains(name) && aliases.empty()) change.add_forceable_error(context, msg::edit::property_not_set(name));
}

bool has_fence_device(const cib::Document& document) {
  const auto all = primitives_in(document.section("resources"));
  return std::any_of(all.begin(), all.end(), [](const auto& one) { return agent_of(one).standard == "stonith"; });
}

}  // namespace

EditResult set_properties(const EditContext& context, const Pairs& pairs) {
  EditResult change;
  const auto values = properties(context.document);
  for (const auto& [name, value] : pairs) {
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
    if (name == "enable-acl" && parse_bool(value).value_or(false) && context.live)
      change.warnings.push_back(msg::edit::acls_not_enforced());
    check_watchdog_property(context, name, value, change);
    // An alias with another value could take precedence over the new one.
    for (const auto& alias : aliases_in(values, name)) change.add(set_property(context.document, alias, value));
    change.add(set_property(context.document, name, value));
  }
  return change;
}

EditResult unset_properties(const EditContext& context, const std::vector<std::string>& names) {
  EditResult change;
  const auto values = properties(context.document);
  for (const auto& name : names) unset_property(context, values, name, change);
  return change;
}

std::map<std::string, std::string> properties(const cib::Document& document) {
  std::map<std::string, std::string> values;
  for (const auto& set : document.section("crm_config").children("cluster_property_set"))
    for (const auto& pair : set.children("nvpair"))
      values.emplace(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
  return values;
}

}  // namespace relevo::edit
