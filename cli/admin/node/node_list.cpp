// Derives the membership from the CIB, and builds the edit that removes a node.
#include "cli/admin/node/node_list.hpp"

#include <algorithm>

#include "cli/session/node_removal.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"

namespace relevo::cli::node_admin {
namespace {

bool is_member(const cib::Document& document, std::string_view id) {
  return cib::read_membership(xml::child(document.section("status"), "node_state", id)).is_member;
}

}  // namespace

Result<cib::Edit> node_removal(const session::Session& session, const std::string& name) {
  const auto nodes = cluster_nodes(session);
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.name == name; });
  if (found == nodes.end()) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cib(name));
  if (found->member) return fail(ErrorKind::invalid, msg::pacemaker_tool::node_still_member(name));
  if (auto safe = session::check_node_can_be_removed(session, name); !safe) return pass(safe.error());
  cib::Edit removal;
  for (const auto* element : {"node", "node_state"}) {
    const auto section = std::string_view(element) == "node" ? "nodes" : "status";
    cib::Operation operation{cib::Verb::remove, section,
                             fmt::format("<{} id=\"{}\"/>", element, xml::escape(found->id))};
    operation.if_exists = true;
    removal.operations.push_back(std::move(operation));
  }
  return removal;
}

std::vector<Node> cluster_nodes(const session::Session& session) {
  const auto& document = session.document();
  const auto& snapshot = session.snapshot();
  // The CIB of a node that is cut off still shows the last membership. Agents count the members to judge quorum.
  const bool is_alone = session.live() && !snapshot.synced && !snapshot.quorate;
  std::vector<Node> nodes;
  const auto section = document.section("nodes");
  for (auto node = xml::first_element(section); node; node = xml::next_element(node)) {
    if (xml::attribute_or(node, "type") == "remote") continue;
    const auto id = xml::attribute_or(node, "id");
    const std::string name(xml::attribute_or(node, "uname"));
    nodes.push_back({std::string(id), name, name == snapshot.local_node || (!is_alone && is_member(document, id))});
  }
  return nodes;
}

int list_nodes(const std::string& root) {
  const auto session = session::Session::open_for_tool(root);
  if (!session) return pacemaker::report("crm_node", session.error());
  for (const auto& node : cluster_nodes(*session))
    fmt::print("{} {} {}\n", node.id, node.name, node.member ? "member" : "lost");
  return pacemaker::exit_ok;
}

int remove_node(const RemoveNodeRequest& request) {
  auto session = session::Session::open_for_tool(request.root);
  if (!session) return pacemaker::report("crm_node", session.error());
  if (!request.force)
    return pacemaker::report_usage_error("crm_node", msg::pacemaker_tool::node_removal_needs_force(request.name));
  const auto done = session->update("crm_node", [&] { return node_removal(*session, request.name); });
  if (!done) return pacemaker::report("crm_node", done.error());
  if (session->live() && request.checks_fence_delay) session::warn_about_fencing(request.root);
  return pacemaker::exit_ok;
}

}  // namespace relevo::cli::node_admin
