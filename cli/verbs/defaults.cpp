// Validates and writes the sets in rsc_defaults and op_defaults.
#include "cli/verbs/defaults.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/rule_words.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::verbs {
namespace {

const char* section_of(DefaultsOf whose) { return whose == DefaultsOf::resources ? "rsc_defaults" : "op_defaults"; }

const std::vector<std::string>& defaults_of_operations() {
  static const std::vector<std::string> names{"enabled",        "interval", "interval-origin", "on-fail",
                                              "record-pending", "role",     "start-delay",     "timeout"};
  return names;
}

/// Warns about unknown names and invalid values. They are harmless, but do not have the intended effect.
void check_defaults(DefaultsOf whose, const Pairs& values, Change& change) {
  if (whose == DefaultsOf::resources) doubt_meta(values, change);
  const auto& known = defaults_of_operations();
  for (const auto& [name, value] : whose == DefaultsOf::operations ? values : Pairs{}) {
    const bool is_known = std::find(known.begin(), known.end(), name) != known.end();
    if (!is_known && !value.empty())
      change.warnings.push_back(fmt::format("'{}' is no option that the cluster knows{}", name, guess(name, known)));
    const bool is_time = name == "timeout" || name == "interval" || name == "start-delay";
    if (is_time && !value.empty() && !parse_duration(value)) change.warnings.push_back(bad_time(name, value));
  }
  change.warnings.emplace_back("Defaults do not apply to resources which override them with their own defined values");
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
      const auto id =
          cib::edit::free_id(draft.document(), fmt::format("{}-{}", xml::attribute_or(set, "id"), in_id(name)));
      pair = set.append_child("nvpair");
      xml::set_attribute(pair, "id", id);
      xml::set_attribute(pair, "name", name);
    }
    xml::set_attribute(pair, "value", value);
  }
}

pugi::xml_node new_set(Draft& draft, DefaultsOf whose, const std::string& wanted_id) {
  const auto fallback = fmt::format("{}-meta_attributes", section_of(whose));
  const auto id = wanted_id.empty() ? cib::edit::free_id(draft.document(), fallback) : wanted_id;
  auto set = draft.section(section_of(whose)).append_child("meta_attributes");
  xml::set_attribute(set, "id", id);
  return set;
}

std::vector<pugi::xml_node> sets_of(const Draft& draft, DefaultsOf whose) {
  const auto sets = draft.document().section(section_of(whose)).children("meta_attributes");
  return {sets.begin(), sets.end()};
}

}  // namespace

Change update_defaults(const Asked& asked, DefaultsOf whose, const Pairs& values) {
  Change change;
  Draft draft(asked.document);
  const auto sets = sets_of(draft, whose);
  if (sets.size() > 1) {
    change.refuse(
        fmt::format("Several options sets exist, please use the 'pcs resource {}defaults set update' command and "
                    "specify an option set ID",
                    whose == DefaultsOf::operations ? "op " : ""));
    return change;
  }
  check_defaults(whose, values, change);
  const bool only_removes =
      std::all_of(values.begin(), values.end(), [](const auto& pair) { return pair.second.empty(); });
  if (sets.empty() && only_removes) return change;
  set_values(draft, sets.empty() ? new_set(draft, whose, "") : sets.front(), values);
  change.operations = draft.operations();
  return change;
}

Change create_defaults(const Asked& asked, DefaultsOf whose, const DefaultsSet& wanted) {
  Change change;
  if (!wanted.id.empty() && id_exists(asked.document, wanted.id))
    change.refuse(fmt::format("'{}' already exists", wanted.id));
  if (const auto bad = bad_name("set", wanted.id); !wanted.id.empty() && !bad.empty()) change.refuse(bad);
  if (!wanted.score.empty() && !model::parse_score(wanted.score))
    change.refuse(fmt::format("invalid score '{}', use integer or INFINITY or -INFINITY", wanted.score));
  if (!change.refusals.empty()) return change;
  check_defaults(whose, wanted.values, change);
  Draft draft(asked.document);
  auto set = new_set(draft, whose, wanted.id);
  if (!wanted.score.empty()) xml::set_attribute(set, "score", wanted.score);
  const auto about = whose == DefaultsOf::resources ? RuleAbout::resources : RuleAbout::operations;
  if (!wanted.rule.empty()) append_rule(draft, change, set, {"", {}, wanted.rule, about});
  set_values(draft, set, wanted.values);
  change.operations = draft.operations();
  return change;
}

Change update_defaults_set(const Asked& asked, DefaultsOf whose, const std::string& id, const Pairs& values) {
  Change change;
  Draft draft(asked.document);
  const auto set = xml::child(draft.document().section(section_of(whose)), "meta_attributes", id);
  if (!set) {
    change.refuse(fmt::format("options set '{}' does not exist", id));
    return change;
  }
  check_defaults(whose, values, change);
  set_values(draft, set, values);
  change.operations = draft.operations();
  return change;
}

Change remove_defaults(const Asked& asked, DefaultsOf whose, const std::vector<std::string>& ids) {
  Change change;
  Draft draft(asked.document);
  auto section = draft.section(section_of(whose));
  for (const auto& id : each_once(ids))
    if (!section.remove_child(xml::child(section, "meta_attributes", id)))
      change.refuse(fmt::format("options set '{}' does not exist", id));
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
