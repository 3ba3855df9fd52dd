// The checks of the area `cluster`: the problems that the cluster has already detected.
#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/status.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::doctor {
namespace {

using scheduler::ClusterState;
using scheduler::ResourceIndex;
using scheduler::Role;

void judge_nodes(const ClusterState& cluster, Findings& out) {
  namespace text = msg::doctor;
  if (cluster.options.maintenance)
    out.push_back(
        {"cluster.nodes", Grade::warn, "", "", text::cluster_in_maintenance(), text::fix_cluster_maintenance()});
  for (const auto& node : cluster.nodes) {
    if (node.kind != scheduler::NodeKind::cluster) continue;
    const auto add = [&](Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
      out.push_back({"cluster.nodes", grade, std::string(node.name), "", evidence, remedy});
    };
    if (node.unclean)
      add(Grade::fail, text::node_unclean(), text::fix_unclean(node.name));
    else if (!node.online || node.pending)
      add(Grade::warn, text::node_offline(), text::fix_offline(node.name));
    if (node.standby)
      add(Grade::warn, text::node_in_standby(),
          node.standby_by_failure ? text::fix_see_status() : text::fix_standby(node.name));
    if (node.maintenance) add(Grade::warn, text::node_in_maintenance(), text::fix_node_maintenance(node.name));
    if (node.health.is_minus_infinity()) add(Grade::warn, text::node_unhealthy(), text::fix_see_status());
  }
}

/// Returns the setting with which the administrator keeps the primitive out of service, or an empty message.
UserMessage intended_stop(const ClusterState& cluster, const takeover::Dependencies& dependencies,
                          ResourceIndex index) {
  auto needed = dependencies.prerequisites(index);
  for (const auto other : needed)
    if (cluster.resources[other].options.target_role == Role::stopped)
      return msg::doctor::resource_needs_disabled(cluster.resources[other].id);
  needed.insert(index);
  for (const auto& constraint : cluster.ticket_constraints) {
    const auto& ticket = cluster.tickets[constraint.ticket];
    if (ticket.granted && !ticket.standby) continue;
    for (const auto primitive : primitives_of(cluster, constraint.resource))
      if (needed.contains(primitive)) return msg::doctor::resource_needs_ticket(ticket.id);
  }
  return {};
}

void judge_primitive(const ClusterState& cluster, const takeover::Dependencies& dependencies, ResourceIndex index,
                     Findings& out) {
  namespace text = msg::doctor;
  const auto& resource = cluster.resources[index];
  const std::string id(resource.id);
  const auto add = [&](Grade grade, std::string_view node, const UserMessage& evidence, const UserMessage& remedy) {
    out.push_back({"cluster.resources", grade, std::string(node), id, evidence, remedy});
  };
  std::size_t active = 0;
  bool is_promoted = false, is_starting = false;
  std::vector<std::string_view> failed_on;
  for (const auto at : resource.histories) {
    const auto& history = cluster.histories[at];
    const auto& node = cluster.nodes[history.node];
    is_promoted |= history.role == Role::promoted;
    is_starting |= history.pending == scheduler::AgentTask::start;
    if (!is_active(history.role)) {
      const bool has_failed =
          history.banned_here || std::ranges::any_of(cluster.fail_counts, [&](const auto& one) {
            return one.resource == index && one.node == history.node && !one.expired && one.count.is_plus_infinity();
          });
      if (has_failed && node.online && !node.standby && dependencies.may_run_on(index, history.node))
        failed_on.push_back(node.name);
      continue;
    }
    ++active;
    if (!history.failed()) continue;
    const auto action = cluster.entries[*history.failure].operation;
    add(Grade::fail, node.name,
        history.response == scheduler::OnFail::block ? text::resource_blocked(action) : text::resource_failed(action),
        text::fix_cleanup(id));
  }
  for (const auto instance : resource.instances)
    if (cluster.instances[instance].runs_twice())
      add(Grade::fail, "", text::resource_multiple_active(), text::fix_explain(id));

  const bool is_clone = enclosing_clone(cluster, index).has_value();
  if (resource.orphan || resource.options.target_role == Role::stopped || (is_clone && resource.clone.max == 0)) return;
  if (!resource.options.managed && !cluster.options.maintenance)
    add(Grade::warn, "", text::resource_unmanaged(), text::fix_explain(id));
  const bool lacks_promotion = resource.has_roles() && !is_promoted && resource.clone.promoted_max > 0 &&
                               resource.options.target_role != Role::unpromoted;
  if (active == 0 || lacks_promotion) {
    // The administrator may stop a resource that the cluster does not manage.
    const auto grade = resource.options.managed ? Grade::fail : Grade::warn;
    const auto reason =
        active == 0 && is_starting ? text::resource_starting() : intended_stop(cluster, dependencies, index);
    if (reason.empty())
      add(grade, "", active == 0 ? text::resource_stopped() : text::resource_not_promoted(), text::fix_explain(id));
    else
      add(Grade::warn, "", reason, text::fix_explain(id));
  } else if (is_clone && std::cmp_less(active, resource.clone.max)) {
    for (const auto node : failed_on) add(Grade::fail, node, text::instance_stopped(), text::fix_cleanup(id));
  }
}

void judge_failures(const Input& input, const ClusterState& cluster, const takeover::Dependencies& dependencies,
                    Findings& out) {
  namespace text = msg::doctor;
  std::map<std::pair<ResourceIndex, scheduler::NodeIndex>, scheduler::Score> counts;
  for (const auto& one : cluster.fail_counts)
    if (!one.expired && one.count > scheduler::Score(0)) {
      auto& total = counts[{one.resource, one.node}];
      total = total + one.count;
    }
  // A probe that fails with a hard error sets no fail count.
  for (const auto& history : cluster.histories)
    if (history.banned_here && cluster.resources[history.resource].options.target_role != Role::stopped &&
        !cluster.resources[history.resource].orphan && dependencies.may_run_on(history.resource, history.node))
      counts.try_emplace({history.resource, history.node});
  for (const auto& [place, count] : counts) {
    const std::string id(cluster.resources[place.first].id);
    out.push_back({"cluster.failures", Grade::warn, std::string(cluster.nodes[place.second].name), id,
                   count == scheduler::Score(0) ? text::banned_by_error() : text::failure_not_cleared(to_string(count)),
                   text::fix_cleanup(id)});
  }
  if (!input.conditions) return;
  for (const auto& [node, reason] : input.conditions->failed_fences)
    out.push_back(
        {"cluster.failures", Grade::warn, node, "", text::fence_failed(reason), text::fix_fence_history(node)});
}

void judge_watchdogs(const cib::Document& document, Findings& out) {
  for (const auto& watchdog : cib::node_watchdogs(document)) {
    auto evidence = watchdog.start_blocker();
    if (const auto disks = watchdog.disk_counts(); evidence.empty() && disks.usable < disks.configured)
      evidence = msg::doctor::sbd_disk_lost(disks.usable, disks.configured);
    if (!evidence.empty())
      out.push_back({"cluster.watchdog", Grade::fail, watchdog.node, "", evidence, msg::doctor::fix_watchdog()});
  }
}

}  // namespace

void judge_cluster(const Input& input, const ClusterState& cluster, Findings& out) {
  judge_nodes(cluster, out);
  const takeover::Dependencies dependencies(cluster);
  for (const auto index : cluster.resources.indexes())
    if (cluster.resources[index].kind == scheduler::ResourceKind::primitive)
      judge_primitive(cluster, dependencies, index, out);
  judge_failures(input, cluster, dependencies, out);
  judge_watchdogs(*input.cib, out);
  for (const auto& warning : input.status_warnings) {
    if (std::ranges::count(out, warning, &Finding::evidence) != 0) continue;
    // The check fencing.device reports these warnings.
    if (warning.is_any_of({msg::status::node_cannot_be_fenced, msg::status::node_device_unusable})) continue;
    // The check takeover.certificates reports these, from newer facts.
    if (warning.is(msg::comparison::with_remedy)) continue;
    const bool is_fault = warning.is_any_of({msg::cib::cannot_save_configuration, msg::cib::cannot_send_alerts,
                                             msg::cib::safe_mode, msg::cib::repeating_plan, msg::cib::storage_lost});
    out.push_back(
        {"cluster.warnings", is_fault ? Grade::fail : Grade::warn, "", "", warning, msg::doctor::fix_see_status()});
  }
}

}  // namespace relevo::doctor
