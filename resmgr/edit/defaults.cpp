// Validates and writes the sets in rsc_defaults and op_defaults.
#include "resmgr/edit/defaults.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/rule_parser.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::edit {
namespace {

const char* section_of(DefaultsKind kind) { return kind == DefaultsKind::resources ? "rsc_defaults" : "op_defaults"; }

const std::vector<std::string>& op_default_names() {
  static const std::vector<std::string> names{"enabled",        "interval", "interval-origin", "on-fail",
                                              "record-pending", "role",     "start-delay",     "timeout"};
  return names;
}

/// Warns about unknown names and invalid values. They are harmless, but do not have the intended effect.
void check_defaults(DefaultsKind kind, const Pairs& values, EditResult& change) {
  if (kind == DefaultsKind::resources) warn_about_meta(values, change);
  const auto& known = op_default_names();
  for (const auto& [name, value] : kind == DefaultsKind::operations ? values : Pairs{}) {
    const bool is_known = std::find(known.begin(), known.end(), name) != known.end();
    if (!is_known && !value.empty())
      change.warnings.push_back(msg::edit::unknown_operation_default(name, suggestion_suffix(name, known)));
    const bool is_time = name == "timeout" || name == "interval" || name == "start-delay";
    if (is_time && !value.empty() && !parse_duration(value))
      change.warnings.push_back(invalid_duration_message(name, value));
    if (auto warning = model::operation_warning({}, name, value); !warning.empty())
      change.warnings.push_back(std::move(warning));
  }
  change.warnings.push_back(msg::edit::defaults_do_not_override());
}

/// Adds, changes or removes nvpairs in one set. Unlike update_block(), it also edits a set that has a rule.
void set_values(const Draft& draft, pugi::xml_node set, const Pairs& values) {
  for (const auto& [name, value] : values) {
    auto pair = set.find_child_by_attribute("nvpair", "name", name.c_str());
    if (value.empty()) {
      set.remove_child(pair);
      continue;
    }
    if (!pair) {
      const auto id = new_id(draft, fmt::format("{}-{}", xml::attribute_or(set, "id"), name_for_id(name)));
      pair = set.append_child("nvpair");
      xml::set_attribute(pair, "id", id);
      xml::set_attribute(pair, "name", name);
    }
    xml::set_attribute(pair, "value", value);
  }
}

pugi::xml_node new_set(Draft& draft, DefaultsKind kind, const std::string& wanted_id) {
  const auto fallback = fmt::format("{}-meta_attributes", section_of(kind));
  const auto id = wanted_id.empty() ? cib::edit::free_id(draft.document(), fallback) : wanted_id;
  auto set = draft.section(section_of(kind)).append_child("meta_attributes");
  xml::set_attribute(set, "id", id);
  return set;
}

std::vector<pugi::xml_node> sets_of(const Draft& draft, DefaultsKind kind) {
  const auto sets = draft.document().section(section_of(kind)).children("meta_attributes");
  return {sets.begin(), sets.end()};
}

}  // namespace

EditResult update_defaults(const EditContext& context, DefaultsKind kind, const Pairs& values) {
  EditResult change;
  Draft draft(context.document);
  const auto sets = sets_of(draft, kind);
  if (sets.size() > 1) {
    change.add_error(msg::edit::several_defaults_sets(kind == DefaultsKind::operations
                                                          ? "relevo resource op defaults set update"
                                                          : "relevo resource defaults set update"));
    return change;
  }
  check_defaults(kind, values, change);
  const bool only_removes =
      std::all_of(values.begin(), values.end(), [](const auto& pair) { return pair.second.empty(); });
  if (sets.empty() && only_removes) return change;
  set_values(draft, sets.empty() ? new_set(draft, kind, "") : sets.front(), values);
  change.operations = draft.operations();
  return change;
}

EditResult create_defaults(const EditContext& context, DefaultsKind kind, const DefaultsSet& wanted) {
  EditResult change;
  if (!wanted.id.empty() && id_exists(context.document, wanted.id)) change.add_error(msg::edit::id_exists(wanted.id));
  if (const auto bad = invalid_name_message(msg::edit::kind_set(), wanted.id); !wanted.id.empty() && !bad.empty())
    change.add_error(bad);
  if (!wanted.score.empty() && !model::parse_score(wanted.score))
    change.add_error(msg::edit::invalid_score(wanted.score));
  if (!change.errors.empty()) return change;
  check_defaults(kind, wanted.values, change);
  Draft draft(context.document);
  auto set = new_set(draft, kind, wanted.id);
  if (!wanted.score.empty()) xml::set_attribute(set, "score", wanted.score);
  const auto rule_context = kind == DefaultsKind::resources ? RuleContext::resources : RuleContext::operations;
  if (!wanted.rule.empty()) append_rule(draft, change, set, {"", {}, wanted.rule, rule_context, wanted.as_pcs_0_12});
  // Pacemaker rejects these expressions under an older schema, so pcs upgrades the CIB.
  const auto schema = cib::offline::schema_version_for_edits(context.document);
  const auto needs_upgrade = [&](const pugi::xml_node& part) {
    const std::string_view tag = part.name();
    if (tag == "rsc_expression" || tag == "op_expression") return schema < cib::offline::SchemaVersion{3, 4};
    return xml::attribute_or(part, "type") == "integer" && schema < cib::offline::SchemaVersion{3, 5};
  };
  if (set.find_node(needs_upgrade)) xml::set_attribute(draft.document().root(), "validate-with", "pacemaker-3.9");
  set_values(draft, set, wanted.values);
  change.operations = draft.operations();
  return change;
}

EditResult update_defaults_set(const EditContext& context, DefaultsKind kind, const std::string& id,
                               const Pairs& values) {
  EditResult change;
  Draft draft(context.document);
  const auto set = xml::child(draft.document().section(section_of(kind)), "meta_attributes", id);
  if (!set) {
    change.add_error(msg::edit::defaults_set_missing(id));
    return change;
  }
  check_defaults(kind, values, change);
  set_values(draft, set, values);
  change.operations = draft.operations();
  return change;
}

EditResult remove_defaults(const EditContext& context, DefaultsKind kind, const std::vector<std::string>& ids) {
  EditResult change;
  Draft draft(context.document);
  auto section = draft.document().section(section_of(kind));
  for (const auto& id : without_duplicates(ids))
    if (!section.remove_child(xml::child(section, "meta_attributes", id)))
      change.add_error(msg::edit::defaults_set_missing(id));
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
