// Groups the nodes by their state in the CIB or in the membership.
#include "cli/admin/node/node_status.hpp"

#include <fmt/format.h>

#include "cli/session/session.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::node_admin {
namespace {

std::string nodes_text(const status::ClusterView& cluster, const cib::Document& document) {
  std::string out;
  for (const bool remote : {false, true}) {
    std::string online, standby, draining, maintenance, offline;
    for (const auto& node : cluster.nodes) {
      if (edit::is_remote_node(document, node.name) != remote) continue;
      auto& list = !node.online                 ? offline
                   : node.maintenance           ? maintenance
                   : !node.standby              ? online
                   : node.resources_running > 0 ? draining
                                                : standby;
      list += " " + node.name;
    }
    out += fmt::format(
        "{}:\n Online:{}\n Standby:{}\n Standby with resource(s) running:{}\n Maintenance:{}\n Offline:{}\n",
        remote ? "Pacemaker Remote Nodes" : "Pacemaker Nodes", online, standby, draining, maintenance, offline);
  }
  return out;
}

/// Prints the nodes as the membership daemon sees them.
Status print_corosync_nodes(const session::CibSource& source) {
  if (auto ok = session::need_live(source); !ok) return ok;
  const auto root = io::find_root(source.root);
  auto ring = supervisor::ask_ring_summary(root, std::chrono::seconds(5));
  // As in pcs, a stopped node lists every configured node as offline.
  if (!ring && ring.error().kind == ErrorKind::not_connected)
    if (const auto config = supervisor::check_config(root)) {
      ring = supervisor::RingSummary{};
      for (const auto& node : config->nodes) ring->missing.push_back(node.name);
    }
  if (!ring) return pass(ring.error());
  const auto line = [](const char* title, const std::vector<std::string>& names) {
    fmt::print(" {}:{}{}\n", title, names.empty() ? "" : " ", join(names, " "));
  };
  fmt::print("Corosync Nodes:\n");
  line("Online", ring->members);
  line("Offline", ring->missing);
  return {};
}

}  // namespace

std::optional<NodeView> node_view_named(std::string_view name) {
  if (name.empty()) return NodeView::pacemaker;
  if (name == "corosync") return NodeView::corosync;
  if (name == "both") return NodeView::both;
  if (name == "config") return NodeView::config;
  return std::nullopt;
}

Status print_node_status(const session::CibSource& source, NodeView view) {
  if (view == NodeView::corosync || view == NodeView::both)
    if (auto ok = print_corosync_nodes(source); !ok || view == NodeView::corosync) return ok;
  const auto session = session::Session::open(source);
  if (!session) return pass(session.error());
  if (view == NodeView::config) {
    const auto names = join(edit::node_names(session->document()), " ");
    fmt::print("Corosync Nodes:\n {0}\nPacemaker Nodes:\n {0}\n", names);
    return {};
  }
  const auto cluster = status::build(session->document(), session->snapshot(), io::local_now());
  if (!cluster) return pass(cluster.error());
  fmt::print("{}", nodes_text(*cluster, session->document()));
  return {};
}

}  // namespace relevo::cli::node_admin
