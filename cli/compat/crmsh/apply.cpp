// Dispatches a `crm configure` statement to a Builder method by its first word. text.hpp declares the functions.
#include <map>

#include "cli/compat/crmsh/builder.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

using StatementHandler = void (*)(Builder&);
const std::map<std::string, StatementHandler>& statements() {
  static const std::map<std::string, StatementHandler> table{
      {"node", [](Builder& b) { b.node(); }},
      {"primitive", [](Builder& b) { b.primitive("primitive"); }},
      {"rsc_template", [](Builder& b) { b.primitive("template"); }},
      {"group", [](Builder& b) { b.group_or_clone("group", false); }},
      {"clone", [](Builder& b) { b.group_or_clone("clone", false); }},
      {"ms", [](Builder& b) { b.group_or_clone("clone", true); }},
      {"master", [](Builder& b) { b.group_or_clone("clone", true); }},
      {"tag", [](Builder& b) { b.tag(); }},
      {"location", [](Builder& b) { b.location(); }},
      {"colocation", [](Builder& b) { b.colocation(); }},
      {"collocation", [](Builder& b) { b.colocation(); }},
      {"order", [](Builder& b) { b.order(); }},
      {"rsc_ticket", [](Builder& b) { b.ticket(); }},
      {"property", [](Builder& b) { b.options("crm_config", "cluster_property_set", "cib-bootstrap-options"); }},
      {"rsc_defaults", [](Builder& b) { b.options("rsc_defaults", "meta_attributes", "rsc-options"); }},
      {"op_defaults", [](Builder& b) { b.options("op_defaults", "meta_attributes", "op-options"); }},
      {"xml", [](Builder& b) { b.raw_xml(); }},
  };
  return table;
}

}  // namespace

const std::vector<std::string>& statement_names() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> list;
    for (const auto& [name, handler] : statements()) list.push_back(name);
    return list;
  }();
  return names;
}

void apply(edit::Draft& draft, const Statement& statement, Existing existing, const FindAgent& find_agent,
           edit::EditResult& change) {
  const auto found = statement.empty() ? statements().end() : statements().find(statement.front());
  if (found == statements().end()) {
    const auto word = statement.empty() ? std::string() : statement.front();
    return change.add_error(msg::crm::unknown_statement(word, edit::suggestion_suffix(word, statement_names())));
  }
  Builder builder(draft, TokenCursor(statement), statement.front(), existing, find_agent, change);
  found->second(builder);
}

}  // namespace relevo::cli::crmsh
