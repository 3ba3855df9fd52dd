// Reads the nodes from the membership daemon and from the CIB, and formats them as JSON.
#include "cli/compat/pcs/status_nodes_json.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/session/session.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/io/local_time.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/json.hpp"

namespace relevo::cli::pcs {
namespace {

Result<nlohmann::json> membership_nodes_json(const session::CibSource& source) {
  if (auto live = session::need_live(source); !live) return pass(live.error());
  const auto ring = supervisor::ask_ring_summary(io::find_root(source.root), std::chrono::seconds(5));
  if (!ring) return pass(ring.error());
  auto list = nlohmann::json::array();
  for (const auto& name : ring->members) list.push_back({{"name", name}, {"online", true}});
  for (const auto& name : ring->missing) list.push_back({{"name", name}, {"online", false}});
  return list;
}

nlohmann::json node_names_json(const std::vector<std::string>& names) {
  auto list = nlohmann::json::array();
  for (const auto& name : names) list.push_back({{"name", name}});
  return list;
}

}  // namespace

Status print_nodes_json(const session::CibSource& source, node_admin::NodeView view,
                        const std::optional<std::vector<std::string>>& corosync_names) {
  using node_admin::NodeView;
  auto lists = nlohmann::json::object();
  if (view == NodeView::corosync || view == NodeView::both) {
    auto members = membership_nodes_json(source);
    if (!members) return pass(members.error());
    lists["corosync"] = std::move(*members);
  }
  if (view != NodeView::corosync) {
    const auto session = session::Session::open(source);
    if (!session) return pass(session.error());
    if (view == NodeView::config) {
      const auto names = edit::node_names(session->document());
      lists = {{"corosync", node_names_json(corosync_names.value_or(names))}, {"pacemaker", node_names_json(names)}};
    } else {
      const auto cluster = status::build(session->document(), session->snapshot(), io::local_now());
      if (!cluster) return pass(cluster.error());
      lists["pacemaker"] = parse_json(status::nodes_json(*cluster));
    }
  }
  const auto& shown = view == NodeView::pacemaker ? lists["pacemaker"] : lists;
  fmt::print("{}\n", shown.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  return {};
}

}  // namespace relevo::cli::pcs
