// Derives the displayed state of a resource instance from the result of the scheduler's history replay.
#include "resmgr/status/pacemaker/instance_state.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::status::pacemaker {
namespace {

using namespace scheduler;

std::string_view word(Role role, bool promotable) {
  switch (role) {
    case Role::promoted:
      return "Promoted";
    case Role::unpromoted:
      return "Unpromoted";
    case Role::started:
      return promotable ? "Unpromoted" : "Started";
    default:
      return "Stopped";
  }
}

std::string_view word(AgentTask pending) {
  switch (pending) {
    case AgentTask::start:
      return "Starting";
    case AgentTask::stop:
      return "Stopping";
    case AgentTask::promote:
      return "Promoting";
    case AgentTask::demote:
      return "Demoting";
    case AgentTask::migrate_to:
    case AgentTask::migrate_from:
      return "Migrating";
    case AgentTask::monitor:
      return "Monitoring";
    default:
      return {};
  }
}

/// Returns whether the node is unclean because it or its cluster process is unreachable.
/// The FenceCause values from `left_membership` to `never_seen` are the membership failures.
bool is_lost(const Node& node) {
  return node.unclean &&
         (!node.online || (node.fence_cause != FenceCause::none && node.fence_cause <= FenceCause::never_seen));
}

/// Returns whether the instance is the virtual machine or container of a guest node.
/// Such an instance fails together with its host, regardless of its last operation result.
bool is_guest_container(const ClusterState& cluster, InstanceIndex at) {
  return std::any_of(cluster.nodes.begin(), cluster.nodes.end(),
                     [&](const Node& node) { return node.container == at; });
}

/// Returns whether the line of a stopped instance says why it cannot run. As in Pacemaker, the lines in a bundle, in a
/// unique clone and in a cloned group do not.
bool shows_problem(const ClusterState& cluster, const Resource& resource) {
  if (!resource.parent) return true;
  const auto& parent = cluster.resources[*resource.parent];
  if (parent.parent || resource.part != BundlePart::none) return false;
  return parent.kind == ResourceKind::group || !resource.clone.unique;
}

}  // namespace

bool is_unclean(const Node& node) { return node.unclean || node.fence_cause == FenceCause::may_be_active; }

std::string agent_name(const Resource& resource) {
  if (resource.provider.empty()) return fmt::format("{}:{}", resource.agent_class, resource.type);
  return fmt::format("{}:{}:{}", resource.agent_class, resource.provider, resource.type);
}

std::string_view problem_of(const ClusterState& cluster, const ResourceHistory& history) {
  if (history.entries.empty() || (!history.banned_here && !history.banned_everywhere)) return {};
  const int result = cluster.entries[history.failure.value_or(history.entries[history.entries.count - 1])].result;
  // These are the hard and fatal exit codes, from OCF_ERR_ARGS to OCF_ERR_CONFIGURED.
  if (result < model::ocf_invalid_parameter || result > model::ocf_not_configured) return {};
  return model::agent_result(result);
}

InstanceState state_of(const ClusterState& cluster, InstanceIndex at) {
  const auto& instance = cluster.instances[at];
  const auto& resource = cluster.resources[instance.resource];
  const bool promotable = resource.has_roles();
  InstanceState state;
  state.role = "Stopped";
  state.lock = instance.lock;
  state.orphan = resource.orphan || instance.surplus ||
                 (resource.clone.max > 0 && resource.parent && instance.number >= resource.clone.max);
  state.disabled = resource.options.target_role == Role::stopped;
  state.managed = is_managed(cluster, at);
  state.maintenance = resource.options.maintenance;
  Role best = Role::stopped;
  for (const auto index : instance.active) {
    const auto& record = cluster.histories[index];
    state.nodes.push_back(record.node);
    best = std::max(best, record.role);
    const auto& node = cluster.nodes[record.node];
    // Earlier failures on a lost node are not shown, because fencing the node recovers the resource.
    const bool failed = is_lost(node) ? !node.online && is_guest_container(cluster, at) : record.failed();
    if (failed) state.failed = true;
    if (record.failure && !record.failed()) state.failure_ignored = true;
    if (failed && record.response == OnFail::block) state.blocked = true;
    if (state.pending.empty()) state.pending = word(record.pending);
    state.unclean = state.unclean || (is_unclean(node) && !node.online);
    if (cluster.nodes[record.node].maintenance) state.maintenance = true;
  }
  if (!state.nodes.empty()) state.role = word(best, promotable);
  if (state.nodes.size() > 1 && resource.options.multiple_active == MultipleActive::block) state.blocked = true;
  // For a stopped primitive, the history may show why it cannot run, or that a failure was ignored.
  if (!state.nodes.empty() || !shows_problem(cluster, resource)) return state;
  for (const auto index : resource.histories) {
    const auto& record = cluster.histories[index];
    const auto problem = problem_of(cluster, record);
    if (!problem.empty()) state.problem = problem;
    if (!record.failure || !problem.empty() || resource.parent) continue;
    state.failed = state.failed || record.response == OnFail::restart_container;
    state.failure_ignored =
        state.failure_ignored || record.response == OnFail::restart_container || record.response == OnFail::ignore;
  }
  return state;
}

}  // namespace relevo::status::pacemaker
