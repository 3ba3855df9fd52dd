// Dispatches a statement by its keyword, and splits an `xml` statement into definitions.
#include "cli/compat/crmsh/language/parse.hpp"

#include <algorithm>
#include <map>

#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/general.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

struct StatementSyntax {
  const char* tag;
  StatementParser* parse;
  std::string usage;
};

const std::map<std::string, StatementSyntax>& statement_table() {
  static const std::string agent =
      "NEW AGENT [params PARAMETER=VALUE...] [meta META=VALUE...] [utilization KEY=VALUE...] [op ACTION "
      "OPERATION=VALUE...]...";
  static const std::string clone = "NEW RESOURCE [meta META=VALUE...]", colocation = "NEW SCORE RESOURCE...";
  static const std::map<std::string, StatementSyntax> table{
      {"node", {"node", parse_node, "NODE [attributes KEY=VALUE...] [utilization KEY=VALUE...]"}},
      {"primitive", {"primitive", parse_primitive, agent}},
      {"rsc_template", {"template", parse_primitive, agent}},
      {"monitor", {"resource_ref", parse_monitor, "RESOURCE INTERVAL"}},
      {"group", {"group", parse_group_or_clone, "NEW RESOURCE... [meta META=VALUE...]"}},
      {"clone", {"clone", parse_group_or_clone, clone}},
      {"ms", {"master", parse_group_or_clone, clone}},
      {"master", {"master", parse_group_or_clone, clone}},
      {"bundle",
       {"bundle", parse_bundle, "NEW docker|podman KEY=VALUE... [network KEY=VALUE...] [primitive RESOURCE]"}},
      {"tag", {"tag", parse_tag, "NEW ID..."}},
      {"location", {"rsc_location", parse_location, "NEW RESOURCE SCORE NODE"}},
      {"colocation", {"rsc_colocation", parse_colocation, colocation}},
      {"collocation", {"rsc_colocation", parse_colocation, colocation}},
      {"order", {"rsc_order", parse_order, "NEW KIND RESOURCE..."}},
      {"rsc_ticket", {"rsc_ticket", parse_ticket, "NEW TICKET RESOURCE..."}},
      {"property", {"cluster_property_set", parse_options, "PROPERTY=VALUE..."}},
      {"rsc_defaults", {"meta_attributes", parse_options, "META=VALUE..."}},
      {"op_defaults", {"meta_attributes", parse_options, "OPERATION=VALUE..."}},
      {"fencing_topology", {"fencing-topology", parse_fencing_topology, "[TARGET] RESOURCE..."}},
      {"alert", {"alert", parse_alert, "NEW PATH [attributes KEY=VALUE...] [meta KEY=VALUE...] [to RECIPIENT]..."}},
      {"role", {"acl_role", parse_role, "NEW read|write|deny TARGET..."}},
      {"acl_target", {"acl_target", parse_acl_target, "USER ROLE..."}},
      {"acl_group", {"acl_group", parse_acl_target, "GROUP ROLE..."}}};
  return table;
}

/// Adds the objects in a CIB, a section or an object. Each member of a container becomes a definition of its own.
Status split_definitions(Element element, Element storage, Elements& definitions) {
  const auto& types = object_types();
  const bool is_object = type_of(element) != nullptr;
  const bool is_wrapper =
      has_tag(element, {"cib", "configuration"}) ||
      std::any_of(types.begin(), types.end(), [&](const auto& type) { return has_tag(element, {type.section}); });
  if (!is_object && !is_wrapper)
    return fail(ErrorKind::invalid, has_tag(element, {"meta_attributes"})
                                        ? msg::crm::xml_section_unknown()
                                        : msg::crm::xml_not_an_object(element.name()));
  for (const auto child : is_object ? members_of(element) : children_of(element)) {
    if (has_tag(child, {"status"})) continue;
    if (is_object) {
      xml::set_attribute(element.insert_child_before("resource_ref", child), "id", attr(child, "id"));
      storage.append_move(child);
    }
    if (auto done = split_definitions(child, storage, definitions); !done) return done;
  }
  if (is_object && name_of(element).empty())
    return fail(ErrorKind::invalid, msg::crm::statement_id_missing(element.name()));
  if (is_object) definitions.push_back(element);
  return {};
}

Result<Elements> parse_xml(const std::string& text, Element storage) {
  const auto tree = xml::parse(text);
  if (!tree) return in_context(tree.error(), msg::crm::xml_malformed());
  auto element = storage.append_copy(xml::first_element(**tree));
  if (has_tag(element, {"fencing-level"}))
    element = storage.append_child("fencing-topology").append_move(element).parent();
  Elements definitions;
  if (auto done = split_definitions(element, storage, definitions); !done) return pass(done.error());
  return definitions;
}

}  // namespace

Result<Elements> parse_statement(const Statement& statement, const ParseContext& context, Element storage) {
  const auto keyword = statement.empty() ? std::string() : to_lower(statement.front());
  if (statement.size() > max_statement_words)
    return fail(ErrorKind::invalid, msg::crm::too_many_words(max_statement_words));
  if (keyword == "xml") return parse_xml(join(words_from(statement, 1), " "), storage);
  const auto found = statement_table().find(keyword);
  if (found == statement_table().end()) {
    Words known;
    for (const auto& [name, syntax] : statement_table()) known.push_back(name);
    return fail(ErrorKind::invalid, msg::crm::unknown_statement(keyword, edit::suggestion_suffix(keyword, known)));
  }
  // Only the parent element distinguishes resource defaults from operation defaults.
  if (keyword.ends_with("_defaults")) storage = storage.append_child(keyword.c_str());
  const auto object = storage.append_child(found->second.tag);
  TokenCursor words(words_from(statement, 1));
  found->second.parse(words, object, context);
  if (!words.done()) words.reject(msg::crm::unexpected_word(words.peek()));
  if (words.error().empty()) return Elements{object};
  return fail(ErrorKind::invalid, msg::general::context(trim(keyword + " " + attr(object, "id")), words.error()));
}

std::map<std::string, std::string> statement_usages() {
  std::map<std::string, std::string> usages{{"xml", "XML"}};
  for (const auto& [keyword, syntax] : statement_table()) usages[keyword] = syntax.usage;
  return usages;
}

}  // namespace relevo::cli::crmsh
