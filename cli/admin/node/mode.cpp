// Sets the permanent node attributes `standby` and `maintenance`.
#include "cli/admin/node/mode.hpp"

#include "cli/admin/cib/run_edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/nodes.hpp"

namespace relevo::cli::node_admin {
namespace {

Result<std::vector<std::string>> chosen_nodes(const session::Session& session, const NodeSelection& nodes) {
  if (nodes.all && !nodes.names.empty()) return fail(ErrorKind::invalid, msg::pcs::all_and_nodes());
  if (nodes.all) return edit::node_names(session.document());
  if (!nodes.names.empty()) return nodes.names;
  if (!session.live()) return fail(ErrorKind::invalid, msg::pcs::node_required_with_file());
  return std::vector<std::string>{session.snapshot().local_node};
}

}  // namespace

Status set_mode(const cib_admin::EditOptions& options, const NodeSelection& nodes, NodeMode mode, bool on) {
  auto session = session::Session::open(options);
  if (!session) return pass(session.error());
  const auto names = chosen_nodes(*session, nodes);
  if (!names) return pass(names.error());
  const std::string attribute = mode == NodeMode::standby ? "standby" : "maintenance";
  return cib_admin::run_edit(*session, options, [&](const edit::EditContext& context) {
    return edit::set_node_flag(context, *names, attribute, on);
  });
}

}  // namespace relevo::cli::node_admin
