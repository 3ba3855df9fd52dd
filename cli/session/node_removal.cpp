// Compares the nodes of the CIB with those of cluster.conf.
#include "cli/session/node_removal.hpp"

#include <algorithm>

#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/doctor/fence_race.hpp"
#include "resmgr/explain/unusable_devices.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"

namespace relevo::cli::session {
namespace {

bool lists_node(const config::ClusterConfig& config, std::string_view name) {
  return std::ranges::any_of(config.nodes, [&](const auto& node) { return node.name == name; });
}

}  // namespace

Status check_node_can_be_removed(const Session& session, const std::string& name) {
  if (!session.live()) return {};
  const auto conditions = session.conditions();
  const auto cluster = scheduler::read_cluster_state(session.document(), conditions.now.at, conditions.now.utc_offset);
  const auto index = scheduler::find_node(cluster, name);
  if (!index) return {};
  const auto& node = cluster.nodes[*index];
  // The cluster knows nothing about an old entry whose node is not in cluster.conf, and cannot fence it either.
  const bool is_stale_entry = !node.seen && conditions.config && !lists_node(*conditions.config, node.name);
  if (node.unclean && cluster.options.fencing && !is_stale_entry)
    return fail(msg::hosts::removal_of_unclean_node(node.name));
  if (const auto left = scheduler::resources_on_absent_node(session.document(), std::string(node.name)); !left.empty())
    return fail(msg::hosts::removal_leaves_resources(node.name, join(left, ", ")));
  return {};
}

bool has_undecided_fence_race(const Session& session) {
  const auto conditions = session.conditions();
  const auto& config = conditions.config;
  // In safe mode, the configuration could crash this command too.
  if (!config || cib::has_notice(session.document(), cib::safe_mode_notice)) return false;
  if (config->nodes.size() != 2 || config->quorum.auto_tie_breaker || config->quorum.device.configured) return false;
  // A node that has left cluster.conf stays in the CIB until a command removes it there.
  const auto document = session.document().clone();
  for (auto node = document.section("nodes").child("node"); node;)
    if (const auto current = std::exchange(node, node.next_sibling("node"));
        !lists_node(*config, xml::attribute_or(current, "uname")))
      document.section("nodes").remove_child(current);
  const auto cluster = scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset);
  return cluster.options.fencing && cluster.can_fence && relevo::doctor::can_fence_each_other(document, cluster);
}

void warn_about_fencing(const std::string& root) {
  // The membership daemon can run without a resource manager, and one that hangs must not delay the command for long.
  const auto session = Session::open_for_tool(root, "", std::chrono::seconds(5));
  if (!session || cib::has_notice(session->document(), cib::safe_mode_notice)) return;
  const auto config = session->conditions().config;
  // A new cluster has fencing enabled by default, but nothing to recover.
  if (config && cib::bool_option(session->document(), "stonith-enabled") &&
      xml::first_element(session->document().section("resources")))
    for (const auto& node : config->nodes) {
      if (fencer::can_fence(session->document(), node.name)) continue;
      const auto cause = relevo::explain::unusable_device_of(
          scheduler::read_cluster_state(session->document(), io::local_now().at), node.name);
      print_warning(cause.empty() ? msg::status::node_cannot_be_fenced(node.name)
                                  : msg::status::node_device_unusable(node.name, cause));
    }
  if (has_undecided_fence_race(*session))
    print_warning(
        msg::hosts::fence_delay_missing(relevo::doctor::busiest_node(session->document(), io::local_now().at)));
}

}  // namespace relevo::cli::session
