// Parses the XML that an agent prints for the meta-data action.
#include "resmgr/edit/agent.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"

namespace relevo::edit {
namespace {

std::string value_of(const pugi::xml_node& node, const char* name) {
  return std::string(xml::attribute_or(node, name));
}

bool is_true(const pugi::xml_node& node, const char* name) {
  return parse_bool(xml::attribute_or(node, name, "0")).value_or(false);
}

/// Returns the role of an action. Translates the legacy names Master and Slave, which older agents still use.
std::string role_of(const pugi::xml_node& action) {
  const auto role = value_of(action, "role");
  return role == "Master" ? "Promoted" : role == "Slave" ? "Unpromoted" : role;
}

AgentParameter read_parameter(const pugi::xml_node& p) {
  const auto content = p.child("content");
  std::vector<std::string> choices;
  for (const auto& option : content.children("option")) choices.push_back(value_of(option, "value"));
  return {value_of(p, "name"),
          value_of(content, "type"),
          value_of(content, "default"),
          std::string(trim(p.child("shortdesc").text().as_string())),
          std::string(trim(p.child("longdesc").text().as_string())),
          is_true(p, "required"),
          is_true(p, "unique") || !xml::attribute_or(p, "unique-group").empty(),
          is_true(p, "deprecated") || !p.child("deprecated").empty(),
          is_true(p, "private"),
          std::move(choices),
          value_of(p, "obsoletes")};
}

}  // namespace

std::string to_string(const Agent& agent) {
  return agent.provider.empty() ? fmt::format("{}:{}", agent.standard, agent.type)
                                : fmt::format("{}:{}:{}", agent.standard, agent.provider, agent.type);
}

bool AgentMetadata::has_action(std::string_view name) const {
  return std::any_of(actions.begin(), actions.end(), [&](const auto& action) { return action.name == name; });
}

Result<AgentMetadata> parse_metadata(const std::string& metadata) {
  xml::Limits limits;
  limits.doctype = true;  // agent metadata usually has a DOCTYPE declaration
  const auto tree = xml::parse(metadata, limits);
  if (!tree) return pass(tree.error());
  const auto agent = (*tree)->document_element();
  AgentMetadata parsed;
  parsed.api = trim(agent.child("version").text().as_string());
  parsed.shortdesc = trim(xml::attribute_or(agent, "shortdesc", agent.child("shortdesc").text().as_string()));
  parsed.longdesc = trim(agent.child("longdesc").text().as_string());
  for (const auto& p : agent.child("parameters").children("parameter")) parsed.parameters.push_back(read_parameter(p));
  for (const auto& a : agent.child("actions").children("action"))
    parsed.actions.push_back({value_of(a, "name"), value_of(a, "timeout"), value_of(a, "interval"), role_of(a),
                              value_of(a, "depth"), value_of(a, "start-delay"), is_true(a, "on_target"),
                              is_true(a, "automatic")});
  return parsed;
}

}  // namespace relevo::edit
