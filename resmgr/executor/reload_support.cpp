// Applies the reload rules of the OCF Resource Agent API, versions 1.0 and 1.1.
#include "resmgr/executor/reload_support.hpp"

#include "common/base/text.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"

namespace relevo::executor {
namespace {

/// The `version` element has the version of the API. The attribute of the same name has that of the agent.
bool implements_ocf_1_1(const pugi::xml_node& agent) {
  auto parts = split(trim(agent.child_value("version")), '.');
  parts.resize(2);
  return std::pair(parse_int(parts[0]).value_or(0), parse_int(parts[1]).value_or(0)) >=
         std::pair<std::int64_t, std::int64_t>(1, 1);
}

}  // namespace

Result<ReloadSupport> read_reload_support(std::string_view metadata) {
  xml::Limits limits;
  limits.doctype = true;
  const auto tree = xml::parse(metadata, limits);
  if (!tree) return pass(tree.error());
  const auto agent = (*tree)->document_element();
  // Since OCF 1.1, `reload` makes the service read its own configuration files, and applies no parameters.
  const bool is_current = implements_ocf_1_1(agent);
  const char* action = is_current ? "reload-agent" : "reload";
  if (!agent.child("actions").find_child_by_attribute("action", "name", action)) return ReloadSupport{};
  ReloadSupport support{action, " "};
  for (const auto& parameter : agent.child("parameters").children("parameter")) {
    const auto is_set = [&](const char* flag) {
      return parse_bool(xml::attribute_or(parameter, flag)).value_or(false);
    };
    if (is_current ? !is_set("reloadable") : is_set("unique"))
      support.restart_parameters.append(xml::attribute_or(parameter, "name")).append(" ");
  }
  return support;
}

}  // namespace relevo::executor
