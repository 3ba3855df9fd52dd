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

std::map<std::string, std::string> running_on(const Session& session) {
  std::map<std::string, std::string> places;
  const auto now = io::local_now();
  const auto facts = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  for (const auto& instance : facts.instances) {
    if (instance.active.empty()) continue;
    const std::string node(facts.nodes[facts.histories[instance.active.front()].node].name);
    places.emplace(instance.name, node);
    // A group or clone is where the first of it is.
    for (auto parent = facts.resources[instance.resource].parent; parent; parent = facts.resources[*parent].parent)
      places.emplace(facts.resources[*parent].id, node);
  }
  return places;
}

std::vector<std::string> nodes_of(const Session& session, const std::string& resource, bool promoted) {
  std::set<std::string> nodes;
  const auto now = io::local_now();
  const auto facts = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  for (const auto& instance : facts.instances) {
    bool is_part = facts.resources[instance.resource].id == resource;
    for (auto parent = facts.resources[instance.resource].parent; parent; parent = facts.resources[*parent].parent)
      is_part = is_part || facts.resources[*parent].id == resource;
    if (!is_part) continue;
    for (const auto& record : instance.active)
      if (!promoted || facts.histories[record].role == scheduler::Role::promoted)
        nodes.emplace(facts.nodes[facts.histories[record].node].name);
  }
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
