// Resolves the name of the fencing target and sends the request to the resource manager.
#include "cli/admin/node/fence.hpp"

#include "cli/session/session.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::node_admin {

Status fence_node(resmgr::FenceOrder request, const std::string& root) {
  auto session = session::Session::open_for_tool(root);
  if (!session) return pass(session.error());
  if (!session->live()) return fail(ErrorKind::unsupported, msg::pacemaker_tool::fencing_in_file(request.node));
  // Expand a short name if it is unambiguous. An unknown name is passed on, and the cluster decides about it.
  if (const auto node = edit::find_node(session->document(), request.node))
    request.node = xml::attribute_or(*node, "uname");
  const auto done = session->client().fence(request);
  if (!done) return pass(done.error());
  return {};
}

}  // namespace relevo::cli::node_admin
