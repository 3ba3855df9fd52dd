// Looks up nodes in the nodes section and the status section of the CIB.
#include "cli/admin/cib/node_lookup.hpp"

#include <sys/utsname.h>

#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::cib_admin {

Result<std::optional<std::string>> transient_value(const cib::Document& document, const std::string& node,
                                                   const std::string& name) {
  for (const auto& state : document.section("status").children("node_state")) {
    if (xml::attribute_or(state, "uname") != node) continue;
    for (const auto& block : state.child("transient_attributes").children("instance_attributes"))
      for (const auto& pair : block.children("nvpair"))
        if (xml::attribute_or(pair, "name") == name)
          return std::optional(std::string(xml::attribute_or(pair, "value")));
    return std::optional<std::string>();
  }
  return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cluster(node));
}

std::string node_name(const session::Session& session, const std::string& given) {
  if (given.empty() && session.live()) return session.snapshot().local_node;
  if (utsname host{}; given.empty()) return ::uname(&host) == 0 ? host.nodename : "";
  const auto nodes = session.document().section("nodes");
  if (nodes.find_child_by_attribute("node", "uname", given.c_str())) return given;
  for (const auto& node : nodes.children("node"))
    if (const auto name = xml::attribute_or(node, "uname"); to_lower(name) == to_lower(given)) return std::string(name);
  return given;
}

Result<pugi::xml_node> node_element(const session::Session& session, const std::optional<std::string>& given) {
  const auto name = given.value_or(session.snapshot().local_node);
  if (name.empty()) return fail(ErrorKind::invalid, msg::pacemaker_tool::file_needs_node());
  return edit::find_node(session.document(), name);
}

}  // namespace relevo::cli::cib_admin
