// Moves the settings that schema 3.0 no longer allows in their old places. Document::parse() has already converted the
// old elements. The new IDs are those in the output of Pacemaker's cibadmin.
#include "resmgr/cib/offline/upgrade.hpp"

#include <string>
#include <vector>

#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/cib/sections.hpp"

namespace relevo::cib::offline {
namespace {

/// A cluster property that has become a default.
struct MovedProperty {
  const char *old_name, *section, *set_id, *new_name;
};
constexpr MovedProperty moved_properties[] = {
    {"default-action-timeout", "op_defaults", "_2TO3_-op-defaults", "timeout"},
    {"default-migration-threshold", "rsc_defaults", "_2TO3_-rsc-defaults", "migration-threshold"},
    {"default-resource-stickiness", "rsc_defaults", "_2TO3_-rsc-defaults", "resource-stickiness"},
    {"is-managed-default", "rsc_defaults", "_2TO3_-rsc-defaults", "is-managed"}};

/// The instance attributes of operations, and those of their names that have become meta attributes.
constexpr const char* operation_sets = "resources//op/instance_attributes";
constexpr const char* moved_operation_settings[] = {"enabled", "interval-origin", "on-fail", "record-pending",
                                                    "role",    "start-delay",     "timeout"};

/// Returns the nvpairs of that name in some sets. Sets with a rule are skipped, because a move would lose the rule.
pugi::xpath_node_set unconditional_nvpairs(const Document& document, const char* sets, const char* name) {
  return document.configuration().select_nodes(fmt::format("{}[not(rule)]/nvpair[@name='{}']", sets, name).c_str());
}

/// Returns the nvpairs that the upgrade moves, renames or deletes.
std::vector<pugi::xml_node> converted_nvpairs(const Document& document) {
  std::vector<pugi::xml_node> nvpairs;
  const auto add = [&](const char* sets, const char* name) {
    for (const auto& match : unconditional_nvpairs(document, sets, name)) nvpairs.push_back(match.node());
  };
  for (const auto& property : moved_properties) add("crm_config/*", property.old_name);
  for (const auto* name : moved_operation_settings) add(operation_sets, name);
  add(operation_sets, "requires");
  return nvpairs;
}

/// Replaces each reference to an nvpair or a set by a copy with new IDs. A reference to an nvpair may have its own
/// name.
void expand_references_to(const Document& document, const pugi::xml_node& target) {
  const auto id = xml::attribute(target, "id");
  const auto is_reference = [&](const pugi::xml_node& element) {
    return id && xml::attribute(element, "id-ref") == id;
  };
  while (const auto reference = document.configuration().find_node(is_reference)) {
    auto copy = reference.parent().insert_copy_before(target, reference);
    copy.set_name(reference.name());
    if (const auto name = xml::attribute(reference, "name")) xml::set_attribute(copy, "name", *name);
    reference.parent().remove_child(reference);
    const auto copy_id = edit::free_id(document, fmt::format("_cibtr-2_{}", *id));
    xml::set_attribute(copy, "id", copy_id);
    for (const auto nvpair : copy.children("nvpair"))
      if (const auto old_id = xml::attribute(nvpair, "id"))
        xml::set_attribute(nvpair, "id", edit::free_id(document, fmt::format("_{}__{}", copy_id, *old_id)));
  }
}

/// An element that refers to a converted nvpair or its set must keep the value, so it gets its own copy first.
void expand_references(const Document& document) {
  for (const auto& nvpair : converted_nvpairs(document)) expand_references_to(document, nvpair);
  // The list is read again, because a copy inside an operation is converted too.
  for (const auto& nvpair : converted_nvpairs(document)) expand_references_to(document, nvpair.parent());
}

/// Deletes an nvpair, and also its set if that becomes empty.
void remove_nvpair(const pugi::xml_node& nvpair) {
  auto set = nvpair.parent();
  set.remove_child(nvpair);
  if (!set.first_child()) set.parent().remove_child(set);
}

void move_to_meta_attributes(const pugi::xml_node& nvpair, pugi::xml_node owner, const std::string& set_id) {
  auto set = xml::child(owner, "meta_attributes", set_id);
  if (!set) set = owner.append_child("meta_attributes");
  xml::set_attribute(set, "id", set_id);
  set.append_copy(nvpair);
  remove_nvpair(nvpair);
}

void move_properties(const Document& document) {
  for (const auto& property : moved_properties)
    for (const auto& match : unconditional_nvpairs(document, "crm_config/*", property.old_name)) {
      xml::set_attribute(match.node(), "name", property.new_name);
      move_to_meta_attributes(match.node(), ensure_section(document.root(), property.section), property.set_id);
    }
}

/// Renames the sets that Document::parse() has created for the `requires` attribute of an operation.
void rename_converted_requires(const Document& document) {
  for (const auto& match : document.configuration().select_nodes("resources//op")) {
    const auto resource = match.parent().parent();
    const auto id = xml::attribute_or(match.node(), "id");
    const auto set = xml::child(resource, "meta_attributes", fmt::format("{}-requires-meta_attributes", id));
    const auto nvpair = xml::child(set, "nvpair", fmt::format("{}-requires", id));
    if (!nvpair) continue;
    xml::set_attribute(nvpair, "id", fmt::format("_2TO3_{}-meta-requires", id));
    move_to_meta_attributes(nvpair, resource, fmt::format("_2TO3_{}-meta", xml::attribute_or(resource, "id")));
  }
}

void move_operation_settings(const Document& document) {
  const auto move = [](const pugi::xml_node& nvpair, const pugi::xml_node& owner) {
    move_to_meta_attributes(nvpair, owner, fmt::format("_2TO3_{}-meta", xml::attribute_or(owner, "id")));
  };
  for (const auto* name : moved_operation_settings)
    for (const auto& match : unconditional_nvpairs(document, operation_sets, name))
      move(match.node(), match.parent().parent());
  for (const auto& match : unconditional_nvpairs(document, operation_sets, "requires")) {
    const auto op = match.parent().parent();
    if (const auto action = xml::attribute_or(op, "name"); action == "start" || action == "promote")
      move(match.node(), op.parent().parent());
    else
      remove_nvpair(match.node());
  }
}

}  // namespace

Result<std::vector<Operation>> upgrade_operations(const Document& document) {
  const Document current;
  const auto version = schema_version(document);
  if (!version) return pass(version.error());
  if (*version >= *schema_version(current)) return std::vector<Operation>();
  const auto upgraded = document.clone();
  if (has_legacy_schema(document)) {
    expand_references(upgraded);
    move_properties(upgraded);
    rename_converted_requires(upgraded);
    move_operation_settings(upgraded);
  }
  return std::vector<Operation>{
      {Verb::replace, "/cib/configuration", xml::print(upgraded.configuration(), xml::Style::compact)},
      {Verb::modify, "cib",
       fmt::format("<cib validate-with=\"{}\" admin_epoch=\"{}\"/>", xml::attribute_or(current.root(), "validate-with"),
                   document.version().admin_epoch + 1)}};
}

}  // namespace relevo::cib::offline
