// Validates the resources, IDs, roles, scores and options of constraints.
#include "resmgr/edit/constraint_checks.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::edit {
std::optional<model::Score> parse_cli_score(std::string_view text) {
  const bool has_lowercase = std::any_of(text.begin(), text.end(), [](char c) { return c >= 'a' && c <= 'z'; });
  return has_lowercase ? std::nullopt : model::parse_score(text);
}

void check_options(EditResult& change, const Options& options, const std::vector<AllowedOption>& allowed) {
  std::vector<std::string> names;
  names.reserve(allowed.size());
  for (const auto& option : allowed) names.emplace_back(option.name);
  for (const auto& [name, value] : options) {
    const auto found = std::find_if(allowed.begin(), allowed.end(), [&](const auto& a) { return a.name == name; });
    if (found == allowed.end()) {
      change.add_error(msg::edit::unknown_option(name, suggestion_suffix(name, names), join(names, "', '")));
      continue;
    }
    if (name == "score" && !parse_cli_score(value)) change.add_error(msg::edit::invalid_score(value), name);
    const auto choices = split(found->choices, '/');
    if (!found->choices.empty() && std::find(choices.begin(), choices.end(), value) == choices.end())
      change.add_error(msg::edit::invalid_choice(value, name, suggestion_suffix(value, choices), join(choices, "', '")),
                       name);
  }
}

void check_constrained(const EditContext& context, EditResult& change, const std::string& id) {
  const auto found = find_resource(context.document, id);
  if (!found) return change.add_error(found.error().reason);
  if (const auto outer = enclosing_clone_or_bundle(*found))
    change.add_forceable_error(context, msg::edit::constraint_on_inner_resource(id, xml::attribute_or(outer, "id")));
}

void check_new_id(const Draft& draft, EditResult& change, const std::string& id) {
  if (!xml::is_ncname(id))
    change.add_error(msg::edit::invalid_id(id));
  else if (cib::edit::free_id(draft.document(), id) != id)
    change.add_error(msg::edit::id_exists(id));
}

std::string new_id(const Draft& draft, std::string_view wanted) {
  std::string id;
  for (const char c : wanted)
    if (xml::is_name_char(c) && c != ':') id += c;
  return cib::edit::free_id(draft.document(), id);
}

std::string canonical_role(std::string_view word) {
  if (equals_ignoring_case(word, "master")) return "Promoted";
  if (equals_ignoring_case(word, "slave")) return "Unpromoted";
  for (const auto* role : {"Promoted", "Unpromoted", "Started", "Stopped"})
    if (equals_ignoring_case(word, role)) return role;
  return {};
}

std::string role_for_schema(const cib::Document& document, std::string_view word) {
  auto role = canonical_role(word);
  if (cib::offline::schema_version_for_edits(document) >= cib::offline::SchemaVersion{3, 7}) return role;
  return role == "Promoted" ? "Master" : role == "Unpromoted" ? "Slave" : role;
}

}  // namespace relevo::edit
