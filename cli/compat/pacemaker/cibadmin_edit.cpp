// Resolves what cib::apply() does not: the first of several XPath matches, increments, and deletion by attributes.
#include "cli/compat/pacemaker/cibadmin_edit.hpp"

#include "cli/admin/cib/nvpairs.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Replaces each `NAME++` and `NAME+=SCORE` in the input by its result. Returns whether there was one.
bool expand_increments(const pugi::xml_node& input, const pugi::xml_node& current, bool needs_value) {
  bool has_increment = false;
  for (auto attribute : input.attributes())
    if (const auto sum = cib_admin::incremented(current, attribute.name(), attribute.value(), needs_value)) {
      attribute.set_value(sum->c_str());
      has_increment = true;
    }
  for (const auto& child : input.children())
    if (expand_increments(child, xml::child(current, child.name(), xml::attribute(child, "id")), needs_value))
      has_increment = true;
  return has_increment;
}

bool matches_pattern(const pugi::xml_node& element, const pugi::xml_node& pattern) {
  for (const auto& attribute : pattern.attributes())
    if (xml::attribute(element, attribute.name()) != std::string_view(attribute.value())) return false;
  return std::string_view(element.name()) == pattern.name();
}

cib::Operation operation_for(const XmlChange& change, const pugi::xml_node& input) {
  return {.verb = change.verb,
          .target = change.target,
          .xml = input ? xml::print(input, xml::Style::compact) : "",
          .allow_create = change.allow_create,
          .if_exists = change.verb == cib::Verb::remove,
          .all_matches = change.all_matches};
}

/// Adds the deletion of the first element that has the name and all attributes of `pattern`.
void add_deletion(cib::Edit& edit, const XmlChange& change, const pugi::xml_node& scope,
                  const pugi::xml_node& pattern) {
  auto deletion = operation_for(change, pattern);
  // The operation compares only the ID of a pattern that has one. That is enough after an XPath has selected it.
  const bool is_selected =
      change.target.starts_with('/') && xml::attribute(scope, "id") == xml::attribute(pattern, "id");
  if (scope && !is_selected && pattern.attribute("id") && pattern.first_attribute().next_attribute()) {
    const auto matches = [&](const pugi::xml_node& element) { return matches_pattern(element, pattern); };
    const auto match = matches(scope) ? scope : scope.find_node(matches);
    if (!match) return;
    deletion.target = xml::path_of(match);
    edit.guard = cib::Guard::configuration;
  }
  edit.operations.push_back(std::move(deletion));
}

void add_modification(cib::Edit& edit, const XmlChange& change, const pugi::xml_node& scope) {
  pugi::xml_document copy;
  const auto input = copy.append_copy(change.input);
  // The input can be a whole CIB of which only one section is used.
  auto current = xml::find(scope, input.name(), xml::attribute(input, "id"));
  if (!current && !input.attribute("id")) current = xml::find(scope.root().first_child(), input.name());
  if (expand_increments(input, current, change.score)) {
    edit.guard = current && !input.first_child() && current.parent() != current.root() ? cib::Guard::element
                                                                                       : cib::Guard::configuration;
    edit.element = current;
  }
  edit.operations.push_back(operation_for(change, input));
}

/// Returns whether --create merges its input into the CIB. Without a target, Pacemaker merges any existing element.
/// Relevo does so only for a whole CIB and for an identical element, so that a reused ID does not overwrite anything.
bool creates_by_merging(const cib::Document& document, const XmlChange& change) {
  if (change.verb != cib::Verb::create || !change.target.empty()) return false;
  const std::string_view name = change.input.name();
  if (name == "cib" || name == "configuration") return true;
  const auto existing = xml::find(document.root(), name, xml::attribute(change.input, "id"));
  return existing && xml::equal(existing, change.input);
}

}  // namespace

Result<cib::Edit> xml_edit(const cib::Document& document, XmlChange change) {
  if (creates_by_merging(document, change)) change.verb = cib::Verb::modify;
  auto scope = change.target.empty() ? document.root() : document.section(change.target);
  if (change.target.starts_with('/')) {
    const auto matches = xml::select(document.root().root(), change.target);
    if (!matches) return pass(matches.error());
    if (!matches->empty()) scope = matches->front();
    if (matches->size() > 1 && !change.all_matches) change.target = xml::path_of(scope);
  }
  cib::Edit edit{{}, cib::Guard::none};
  if (change.verb == cib::Verb::modify)
    add_modification(edit, change, scope);
  else if (change.verb != cib::Verb::remove)
    edit.operations.push_back(operation_for(change, change.input));
  else if (change.target != change.input.name())
    add_deletion(edit, change, scope, change.input);
  else  // The input is the section itself, and lists the elements to delete.
    for (const auto& pattern : change.input.children()) add_deletion(edit, change, scope, pattern);
  return edit;
}

}  // namespace relevo::cli::pacemaker
