// Formats the selected objects, and loads text from a file, an editor or a filter.
#include "cli/compat/crmsh/configure_text.hpp"

#include <fmt/format.h>
#include <fnmatch.h>

#include <optional>

#include "cli/admin/cib/old_configuration.hpp"
#include "cli/compat/crmsh/language/load.hpp"
#include "cli/compat/crmsh/language/resource_state.hpp"
#include "cli/compat/crmsh/language/show.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/compat/crmsh/text_programs.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::crmsh {
namespace {

/// The provider is heartbeat, unless only other providers have the agent.
std::string find_provider(const std::string& type) {
  const auto providers = metadata::providers(type);
  return providers.empty() || has_word(providers, "heartbeat") ? "heartbeat" : providers.front();
}

bool starts_with_xml(const Words& words) { return !words.empty() && words.front() == "xml"; }

void obscure_values(const cib::Document& document, const Words& patterns) {
  for (const auto& pattern : patterns)
    for (const auto pair : descendants_of(document.root(), "nvpair"))
      if (pair.attribute("value") &&
          ::fnmatch(std::string(trim(pattern)).c_str(), pair.attribute("name").value(), 0) == 0)
        xml::set_attribute(pair, "value", "******");
}

/// Returns the text for `[xml] [FILTER...]`. Values whose names match one of `obscured` are hidden.
Result<std::string> selection_text(const PendingCib& pending, const Words& words, Words obscured) {
  Words filters;
  for (const auto& word : words_from(words, starts_with_xml(words) ? 1 : 0)) {
    if (word.starts_with("obscure:"))
      obscured.push_back(split_at_colon(word).second);
    else
      filters.push_back(word);
  }
  const auto copy = pending.document().clone();
  const auto objects = select_objects(copy, pending.committed(), filters);
  if (!objects) return pass(objects.error());
  obscure_values(copy, obscured);
  if (!starts_with_xml(words))
    return statements_text(copy, *objects, {.sorted = is_enabled("sort_elements"), .find_provider = find_provider});
  return filters.empty() ? xml::print(copy.root()) : objects_xml(copy, *objects);
}

Result<std::vector<Statement>> statements_in(const std::string& text, bool is_xml) {
  if (!is_xml) return read_statements(text);
  const auto tree = xml::parse(text);
  if (!tree) return pass(tree.error());
  if (!(*tree)->child("cib").child("configuration")) return fail(ErrorKind::invalid, msg::crm::xml_not_a_cib());
  return std::vector<Statement>{{"xml", text}};
}

/// Removes the effect of a loaded file on the nodes of the cluster and on what agents have written.
void keep_present_state(const PendingCib& pending, const edit::Draft& draft, edit::EditResult& result) {
  if (!cib_admin::reaches_cluster(pending.session())) return;
  for (auto& warning : manifest::keep_present_state(pending.document(), draft.document(), manifest::Origin::file))
    result.warnings.push_back(std::move(warning));
}

/// Returns whether the text edits state on purpose: it comes from the editor, or it only sets node attributes.
bool is_explicit_edit(const PendingCib& pending, const std::vector<Statement>& statements, LoadMethod method,
                      const edit::Draft& draft) {
  const auto is_node = [](const Statement& statement) { return !statement.empty() && statement.front() == "node"; };
  const auto nodes = draft.document().section("nodes");
  return method == LoadMethod::edit ||
         (std::ranges::all_of(statements, is_node) && manifest::is_edit_of(pending.document(), nodes));
}

/// Loads text. The objects in `scope` are deleted unless the text defines them.
Status load_text(PendingCib& pending, const std::string& text, bool is_xml, LoadMethod method, const Elements& scope) {
  const auto statements = statements_in(text, is_xml);
  if (!statements) return pass(statements.error());
  // A running cluster manages its own node entries.
  LoadRequest request{.method = method,
                      .keeps_nodes = pending.session().live() || method == LoadMethod::replace,
                      .find_provider = find_provider};
  for (const auto object : scope) {
    request.scope.insert(key_of(object));
    for (const auto inner : is_xml ? descendants_of(object) : Elements())
      if (type_of(inner) != nullptr) request.scope.insert(key_of(inner));
  }
  return pending.change([&](edit::Draft& draft, edit::EditResult& result) {
    auto done = load_statements(draft, *statements, request, result);
    if (done && !is_explicit_edit(pending, *statements, method, draft)) keep_present_state(pending, draft, result);
    return done && method == LoadMethod::edit ? cib::validate(draft.document()) : done;
  });
}

/// Passes the selected objects through the filter command, or else through the editor.
Status rewrite_objects(PendingCib& pending, const Words& words, const std::optional<std::string>& filter) {
  const bool is_xml = starts_with_xml(words);
  const auto objects = select_objects(pending.document(), pending.committed(), words_from(words, is_xml ? 1 : 0));
  if (!objects) return pass(objects.error());
  const auto text = is_xml ? objects_xml(pending.document(), *objects)
                           : statements_text(pending.document(), *objects,
                                             {filter.has_value(), is_enabled("sort_elements"), find_provider});
  const auto apply = [&](const std::string& changed) {
    return load_text(pending, changed, is_xml, LoadMethod::edit, *objects);
  };
  return filter ? filter_text(*filter, text, apply) : edit_text(text, apply);
}

/// Replaces the whole configuration by that of a CIB, with all its IDs and in its order.
Status replace_by_cib(PendingCib& pending, const std::string& text) {
  const auto document = cib::Document::parse(text);
  if (!document) return pass(document.error());
  return pending.change([&](edit::Draft& draft, edit::EditResult& result) {
    const auto old = draft.document().configuration();
    auto loaded = old.parent().insert_copy_after(document->configuration(), old);
    auto nodes = loaded.child("nodes") ? loaded.child("nodes") : loaded.append_child("nodes");
    if (!nodes.first_child())
      for (const auto node : children_of(old.child("nodes"))) nodes.append_copy(node);
    erase_element(old);
    if (!manifest::is_edit_of(pending.document(), document->root())) keep_present_state(pending, draft, result);
    return Status();
  });
}

}  // namespace

Status show_objects(PendingCib& pending, const Words& words) {
  const auto text = selection_text(pending, words, split(preference("obscure_pattern"), '|'));
  if (!text) return pass(text.error());
  fmt::print("{}", *text);
  return {};
}

Status save_objects(PendingCib& pending, const Words& words) {
  if (words.empty() || words == Words{"xml"}) return fail(ErrorKind::invalid, msg::crm::statement_incomplete("FILE"));
  const auto text = selection_text(pending, {words.begin(), words.end() - 1}, {});
  if (!text) return pass(text.error());
  if (words.back() != "-") return io::write_file_durably(words.back(), *text, 0600);
  fmt::print("{}", *text);
  return {};
}

Status load_objects(PendingCib& pending, const Words& words) {
  const bool is_xml = starts_with_xml(words);
  const auto operands = words_from(words, is_xml ? 1 : 0);
  if (auto valid = check_operands("configure load [xml]", "replace|update|push FILE", operands); !valid) return valid;
  const auto &method = operands[0], &path = operands[1];
  if (path.find("://") != std::string::npos) return fail(ErrorKind::unsupported, msg::crm::url_unsupported(path));
  const auto text =
      io::read_file(path == "-" ? "/dev/stdin" : path, is_xml ? xml::Limits().max_bytes : max_script_bytes);
  if (!text) return pass(text.error());
  if (method == "update") return load_text(pending, *text, is_xml, LoadMethod::update, {});
  if (is_xml) return replace_by_cib(pending, *text);
  return load_text(pending, *text, false, method == "push" ? LoadMethod::update : LoadMethod::replace,
                   objects_of(pending.document()));
}

Status edit_objects(PendingCib& pending, const Words& words) { return rewrite_objects(pending, words, std::nullopt); }

Status filter_objects(PendingCib& pending, const Words& words) {
  return rewrite_objects(pending, words_from(words, 1), words[0]);
}

Status define_object(PendingCib& pending, const Statement& statement) {
  const bool is_property = statement.front() == "property";
  for (const auto& word : statement)
    if (const auto pair = pair_of(word); is_property && pair && pair->second.empty())
      return fail(ErrorKind::invalid, msg::crm::property_value_empty(pair->first));
  return pending.change([&](edit::Draft& draft, edit::EditResult& result) {
    auto done = load_statements(draft, {statement}, {.find_provider = find_provider}, result);
    if (done && is_property && has_word(statement, "maintenance-mode=true") &&
        cib::bool_option(draft.document(), "maintenance-mode"))
      remove_maintenance_overrides(draft.document(), objects_of(draft.document()), confirm);
    return done;
  });
}

}  // namespace relevo::cli::crmsh
