// Places of resources; see resource_location.hpp.
#include "cli/session/resource_location.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::session {
namespace {

UserMessage on_nodes(const std::vector<std::string>& nodes) {
  const auto names = join(nodes, "', '");
  return nodes.size() > 1 ? msg::session::on_nodes(names) : msg::session::on_node(names);
}

}  // namespace

forecast::ActiveInstances active_instances(const Session& session, const std::string& resource) {
  const auto now = io::local_now();
  return forecast::active_instances(scheduler::read_cluster_state(session.document(), now.at, now.utc_offset),
                                    resource);
}

std::vector<std::string> nodes_of(const Session& session, const std::string& resource, bool promoted) {
  std::set<std::string> nodes;
  for (const auto& instance : active_instances(session, resource))
    if (!promoted || instance.has_promoted_role) nodes.insert(instance.node);
  return {nodes.begin(), nodes.end()};
}

UserMessage location_message(const Session& session, const std::string& resource) {
  auto nodes = nodes_of(session, resource);
  const auto promoted = nodes_of(session, resource, true);
  if (promoted.empty()) return nodes.empty() ? msg::session::not_running() : msg::session::running(on_nodes(nodes));
  std::erase_if(nodes, [&](const auto& node) { return std::binary_search(promoted.begin(), promoted.end(), node); });
  if (nodes.empty()) return msg::session::promoted(on_nodes(promoted));
  return msg::session::promoted_and_unpromoted(on_nodes(promoted), on_nodes(nodes));
}

}  // namespace relevo::cli::session
