// Runs the scheduler's placement without each node, and combines it with quorum, fencing and the published checks.
#include "resmgr/takeover/readiness.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/codes/takeover.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/model/watchdog_agents.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/published_checks.hpp"

namespace relevo::takeover {
namespace {

using namespace scheduler;
using Answers = std::map<ResourceIndex, Readiness>;

/// Returns the node whose half keeps quorum under auto_tie_breaker. `members` is sorted by ID and is not empty.
const config::NodeConfig* tie_breaker(const std::string& setting,
                                      const std::vector<const config::NodeConfig*>& members) {
  for (const auto& id : words(setting))
    for (const auto* member : members)
      if (parse_uint(id) == member->id.value) return member;
  return setting == "highest" ? members.back() : members.front();
}

/// Assumes that a quorum device that votes for the partition would also vote for the survivors.
bool keeps_quorum(const ClusterState& cluster, const config::ClusterConfig* config, NodeIndex lost, Arbiter arbiter) {
  if (!cluster.quorum) return false;
  std::uint32_t total = 0, left = 0;
  if (config == nullptr) {
    for (const auto& node : cluster.nodes) {
      if (node.kind != NodeKind::cluster) continue;
      ++total;
      if (node.online && &node != &cluster.nodes[lost]) ++left;
    }
    return total == 2 || 2 * left > total;
  }
  const auto& quorum = config->quorum;
  std::vector<const config::NodeConfig*> members;
  for (const auto& node : config->nodes) {
    const auto index = find_node(cluster, node.name);
    const bool is_member = index && cluster.nodes[*index].online;
    if (is_member) members.push_back(&node);
    if (is_member || !quorum.last_man_standing) total += node.votes;
    if (is_member && index != lost) left += node.votes;
  }
  if (left == 0) return false;
  if (quorum.device.configured) {
    const auto votes = quorum.device.votes.value_or(quorum.device.algorithm == "lms" ? total - 1 : 1);
    total += votes;
    if (arbiter == Arbiter::voting) left += votes;
  }
  if (!quorum.last_man_standing) total = std::max(total, quorum.expected_votes);
  if (left == total / 2 && quorum.auto_tie_breaker)
    return find_node(cluster, tie_breaker(quorum.auto_tie_breaker_node, members)->name) != lost;
  return quorum.two_node || 2 * left > total;
}

/// Returns the nodes on which the primitive is promoted or, if there are none, those on which it is active.
std::pair<std::set<NodeIndex>, bool> serving_nodes(const ClusterState& cluster, const Resource& resource) {
  std::set<NodeIndex> active, promoted;
  for (const auto index : resource.histories) {
    const auto& history = cluster.histories[index];
    if (is_active(history.role)) active.insert(history.node);
    if (history.role == Role::promoted) promoted.insert(history.node);
  }
  return {promoted.empty() ? active : promoted, !promoted.empty()};
}

/// Returns why the survivors of `lost` would have no quorum, or an empty message.
UserMessage quorum_problem(const ClusterState& cluster, const config::ClusterConfig* config, NodeIndex lost,
                           Arbiter arbiter) {
  if (cluster.options.no_quorum == QuorumPolicy::ignore || keeps_quorum(cluster, config, lost, arbiter)) return {};
  const auto name = cluster.nodes[lost].name;
  return keeps_quorum(cluster, config, lost, Arbiter::voting) ? msg::takeover::arbiter_missing(name)
                                                              : msg::takeover::quorum_lost(name);
}

/// Returns whether the fence device has failed, and has not been recovered on any node.
bool is_failed_device(const ClusterState& cluster, ResourceIndex device) {
  for (const auto index : cluster.resources[device].histories)
    if (const auto& history = cluster.histories[index]; is_active(history.role) && !history.failed()) return false;
  return std::ranges::any_of(cluster.fail_counts, [&](const FailCount& one) {
    return one.resource == device && !one.expired && one.count > Score(0);
  });
}

/// Returns why the status shows that the level cannot fence the node, or an empty message.
UserMessage level_problem(const cib::Document& document, const ClusterState& cluster, const fencer::Level& level,
                          const std::string& node) {
  const auto is_armed = [&](const cib::NodeWatchdog& one) {
    return one.node == node && one.state == cib::watchdog_state::armed;
  };
  for (const auto& device : level) {
    if (device.self_fencing) {
      if (std::ranges::none_of(cib::node_watchdogs(document), is_armed)) return msg::takeover::watchdog_not_armed(node);
    } else if (const auto index = find_resource(cluster, device.id); index && is_failed_device(cluster, *index)) {
      return msg::takeover::device_failed(device.id, node);
    }
  }
  return {};
}

/// Returns why the node could not be fenced, or an empty message.
UserMessage fencing_problem(const cib::Document& document, const ClusterState& cluster, NodeIndex node) {
  if (!cluster.options.fencing) return {};
  fencer::FenceTarget target{std::string(cluster.nodes[node].name), false, {}};
  for (const auto& other : cluster.nodes)
    if (other.online && other.name != target.node) target.online.emplace_back(other.name);
  // fencing_levels_for() reads the whole CIB again. Without a topology, one usable device gives the same answer.
  if (!document.section("fencing-topology").child("fencing-level"))
    for (const auto index : cluster.resources.indexes()) {
      const auto& device = cluster.resources[index];
      const bool uses_watchdog = device.type == model::watchdog_agent || model::is_sbd_agent(device.type);
      if (device.is_fence_device() && !device.orphan && !uses_watchdog && !is_failed_device(cluster, index) &&
          fencer::device_for(cluster, index, target))
        return {};
    }
  auto problem = msg::takeover::cannot_fence(target.node);
  for (const auto& level : fencer::fencing_levels_for(document, target, cluster.now).levels) {
    problem = level_problem(document, cluster, level, target.node);
    if (problem.empty()) break;
  }
  return problem;
}

/// What the loss of one node leads to.
struct NodeLoss {
  NodeIndex node;
  UserMessage quorum_problem, fencing_problem;
  Assignments assignments;
};

class Assessment {
 public:
  explicit Assessment(const ClusterState& cluster) : cluster_(cluster), dependencies_(cluster), checks_(cluster) {}

  /// `resources` says for each primitive on the lost node whether it is promoted there.
  [[nodiscard]] Answers answers_for(const NodeLoss& loss, const std::map<ResourceIndex, bool>& resources) const {
    Answers answers;
    std::set<ResourceIndex> blocked;
    for (const auto& [index, is_promoted] : resources) {
      answers[index] = answer_for(loss, index, is_promoted);
      if (answers[index].verdict == Verdict::blocked) blocked.insert(index);
    }
    // Placement considers neither order constraints nor the takeover checks.
    for (auto& [index, answer] : answers) {
      if (blocked.empty() || blocked.contains(index)) continue;
      for (const auto needed : dependencies_.prerequisites(index)) {
        if (!blocked.contains(needed)) continue;
        answer.verdict = Verdict::blocked;
        answer.reason = msg::takeover::prerequisite_blocked(cluster_.resources[needed].id);
        break;
      }
    }
    return answers;
  }

 private:
  [[nodiscard]] Readiness answer_for(const NodeLoss& loss, ResourceIndex index, bool is_promoted) const {
    const auto& resource = cluster_.resources[index];
    const auto& lost = cluster_.nodes[loss.node];
    std::optional<NodeIndex> target;
    for (const auto instance : resource.instances) {
      const auto& placed = loss.assignments[instance];
      if (!placed.assigned || placed.assigned == loss.node || !cluster_.nodes[*placed.assigned].online) continue;
      if (!target && (!is_promoted || placed.assigned_role == Role::promoted)) target = placed.assigned;
    }
    Readiness answer{std::string(resource.id), std::string(lost.name), "", Verdict::blocked, {}};
    const auto needs = resource.options.requires_;
    if (!target) {
      answer.reason = !resource.options.managed || lost.maintenance ? msg::takeover::unmanaged()
                      : is_promoted                                 ? msg::takeover::no_promotion_target()
                                                                    : msg::takeover::no_target();
    } else if (!loss.quorum_problem.empty() && needs != Requires::nothing) {
      answer.reason = loss.quorum_problem;
    } else if (!loss.fencing_problem.empty() && needs >= Requires::fencing) {
      answer.reason = loss.fencing_problem;
    } else {
      answer.target = cluster_.nodes[*target].name;
      auto judgment = checks_.judge(index, loss.node, *target);
      answer.verdict = judgment.verdict;
      answer.reason = std::move(judgment.reason);
    }
    return answer;
  }

  const ClusterState& cluster_;
  Dependencies dependencies_;
  PublishedChecks checks_;
};

}  // namespace

std::vector<Readiness> assess(const cib::Document& document, const ClusterState& cluster,
                              const config::ClusterConfig* config, Arbiter arbiter, std::size_t work_limit) {
  const bool is_too_large = cluster.instances.size() * cluster.nodes.size() * cluster.nodes.size() > work_limit;
  std::vector<Readiness> all;
  std::map<NodeIndex, std::map<ResourceIndex, bool>> by_node;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!is_service(resource)) continue;
    const auto [nodes, is_promoted] = serving_nodes(cluster, resource);
    for (const auto node : nodes) by_node[node][index] = is_promoted;
    if (is_too_large && !nodes.empty())
      all.push_back({std::string(resource.id), std::string(cluster.nodes[*nodes.begin()].name), "", Verdict::unknown,
                     msg::takeover::cluster_too_large()});
  }
  if (is_too_large) return all;

  const Assessment assessment(cluster);
  auto simulated = cluster;  // its string views still point into `cluster`
  Answers worst;
  for (const auto& [node, resources] : by_node) {
    simulated.nodes[node].standby = true;
    const NodeLoss loss{node, quorum_problem(cluster, config, node, arbiter), fencing_problem(document, cluster, node),
                        place_resources(simulated).assignments};
    simulated.nodes[node].standby = cluster.nodes[node].standby;
    for (auto& [index, answer] : assessment.answers_for(loss, resources))
      if (!worst.contains(index) || answer.verdict > worst[index].verdict) worst[index] = std::move(answer);
  }
  for (auto& [index, answer] : worst) all.push_back(std::move(answer));
  return all;
}

std::vector<UserMessage> check_warnings(const std::vector<Readiness>& all) {
  const auto count =
      std::ranges::count_if(all, [](const auto& one) { return one.reason.is(msg::takeover::check_failed); });
  std::vector<UserMessage> warnings;
  if (count != 0) warnings.push_back(msg::takeover::status_warning(count));
  if (std::ranges::any_of(all, [](const auto& one) { return one.reason.is(msg::takeover::arbiter_missing); }))
    warnings.push_back(msg::takeover::arbiter_warning());
  return warnings;
}

}  // namespace relevo::takeover
