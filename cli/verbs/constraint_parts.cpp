// Validates the resources, IDs, roles, scores and options of constraints.
#include "cli/verbs/constraint_parts.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::verbs {
std::optional<model::Score> typed_score(std::string_view text) {
  const bool has_small = std::any_of(text.begin(), text.end(), [](char c) { return c >= 'a' && c <= 'z'; });
  return has_small ? std::nullopt : model::parse_score(text);
}

void check_options(Change& change, const Options& options, const std::vector<Allowed>& allowed) {
  std::vector<std::string> names;
  names.reserve(allowed.size());
  for (const auto& option : allowed) names.emplace_back(option.name);
  for (const auto& [name, value] : options) {
    const auto found = std::find_if(allowed.begin(), allowed.end(), [&](const auto& a) { return a.name == name; });
    if (found == allowed.end()) {
      change.refuse(fmt::format("invalid option '{}'{}, allowed options are: '{}'", name, guess(name, names),
                                join(names, "', '")));
      continue;
    }
    if (name == "score" && !typed_score(value))
      change.refuse(fmt::format("invalid score '{}', use integer or INFINITY or -INFINITY", value), name);
    const auto choices = split(found->choices, '/');
    if (!found->choices.empty() && std::find(choices.begin(), choices.end(), value) == choices.end())
      change.refuse(fmt::format("'{}' is not a valid {} value{}, use '{}'", value, name, guess(value, choices),
                                join(choices, "', '")),
                    name);
  }
}

void check_constrained(const Asked& asked, Change& change, const std::string& id) {
  const auto found = find_resource(asked.document, id);
  if (!found) return change.refuse(found.error().message);
  for (auto outer = found->parent(); outer; outer = outer.parent()) {
    const std::string_view name = outer.name();
    if (name != "clone" && name != "master" && name != "bundle") continue;
    return change.object(asked, fmt::format("'{}' runs as copies of '{}', which the constraint has to name", id,
                                            xml::attribute_or(outer, "id")));
  }
}

void check_new_id(const Draft& draft, Change& change, const std::string& id) {
  if (!xml::is_ncname(id))
    change.refuse(fmt::format("'{}' cannot be an id: letters, digits, '-', '_' and '.', a letter first", id));
  else if (cib::edit::free_id(draft.document(), id) != id)
    change.refuse(fmt::format("'{}' already exists", id));
}

std::string new_id(const Draft& draft, std::string_view wanted) {
  std::string id;
  for (const char c : wanted)
    if (xml::is_name_char(c) && c != ':') id += c;
  return cib::edit::free_id(draft.document(), id);
}

std::string role_named(std::string_view word) {
  if (equals_ignoring_case(word, "master")) return "Promoted";
  if (equals_ignoring_case(word, "slave")) return "Unpromoted";
  for (const auto* role : {"Promoted", "Unpromoted", "Started", "Stopped"})
    if (equals_ignoring_case(word, role)) return role;
  return {};
}

}  // namespace relevo::cli::verbs
