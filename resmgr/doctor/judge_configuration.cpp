// The checks of the area `configuration`.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/takeover.hpp"
#include "common/message/codes/witness_report.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::doctor {
namespace {

void judge_node_loss(const Input& input, const scheduler::ClusterState& cluster, Findings& out) {
  if (!cluster.quorum && cluster.options.no_quorum != scheduler::QuorumPolicy::ignore)
    out.push_back(
        {"configuration.node-loss", Grade::fail, "", "", msg::doctor::no_quorum(), msg::doctor::fix_no_quorum()});
  // The area `takeover` has newer results than the published ones.
  auto document = input.cib->clone();
  for (const auto& node : cluster.nodes) attributes::remove_transient(document, node.id, takeover::record_attribute);
  auto conditions = input.conditions.value_or(forecast::Conditions::of_file(input.now));
  if (input.config) conditions.config = std::make_shared<const config::ClusterConfig>(*input.config);
  for (const auto& [name, host] : input.hosts) conditions.is_arbiter_missing |= host.is_arbiter_unreachable;
  for (const auto& one : forecast::assess(document, conditions, SIZE_MAX)) {
    if (one.verdict != takeover::Verdict::blocked) continue;
    // The other causes can be intended, such as a resource that is restricted to one node.
    const bool is_fault = one.reason.is_any_of({msg::takeover::quorum_lost, msg::takeover::arbiter_missing,
                                                msg::takeover::cannot_fence, msg::forecast::disks_lost,
                                                msg::witness_report::not_ready, msg::witness_report::still_held});
    out.push_back({"configuration.node-loss", is_fault ? Grade::fail : Grade::warn, one.node, one.resource,
                   msg::doctor::no_failover(one.reason), msg::doctor::fix_node_loss(one.node)});
  }
}

scheduler::Milliseconds timeout_of(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                                   const scheduler::HistoryEntry& entry) {
  std::optional<scheduler::Milliseconds> same_name;  // a probe uses the timeout of a recurring monitor
  for (const auto index : cluster.resources[resource].operations) {
    const auto& operation = cluster.operations[index];
    if (!operation.enabled || operation.name != entry.operation) continue;
    if (operation.interval == entry.interval) return operation.timeout;
    same_name = operation.timeout;
  }
  return same_name ? *same_name : scheduler::default_operation(cluster, resource, entry.operation).timeout;
}

void judge_timeouts(const scheduler::ClusterState& cluster, Findings& out) {
  for (const auto& history : cluster.histories) {
    const auto& resource = cluster.resources[history.resource];
    std::set<std::string_view> reported;
    for (const auto index : history.entries) {
      const auto& entry = cluster.entries[index];
      const auto took_ms = parse_int(entry.text("exec-time")).value_or(0);
      if (took_ms <= 0 || resource.orphan) continue;
      const auto limit_ms = timeout_of(cluster, history.resource, entry).count();
      if (took_ms > limit_ms / 5 * 4 && reported.insert(entry.operation).second)
        out.push_back({"configuration.timeouts", Grade::warn, std::string(cluster.nodes[history.node].name),
                       std::string(resource.id), msg::doctor::near_timeout(entry.operation, took_ms, limit_ms),
                       msg::doctor::fix_timeout(resource.id, entry.operation)});
    }
  }
}

}  // namespace

void judge_configuration(const Input& input, const scheduler::ClusterState& cluster, Findings& out) {
  namespace text = msg::doctor;
  // The stored CIB has no status, so its plan would fence every node.
  for (const auto& one : explain::verify(input.cib->text(), input.now, input.membership))
    if (input.is_live || one.code != explain::FindingCode::planning)
      out.push_back({"configuration.verify", one.level == Level::error ? Grade::fail : Grade::warn, "", "", one.message,
                     text::fix_verify()});
  if (input.is_live) judge_node_loss(input, cluster, out);
  for (const auto& location : cluster.locations) {
    const std::string id(cluster.resources[location.resource].id);
    if (!location.scores.empty() && (location.id.starts_with("cli-ban-") || location.id.starts_with("cli-prefer-")))
      out.push_back({"configuration.bans", Grade::warn, "", id, text::leftover_ban(location.id), text::fix_ban(id)});
  }
  for (const auto& resource : cluster.resources) {
    if (!takeover::is_service(resource)) continue;
    bool is_monitored = false, is_promoted_monitored = false;
    for (const auto index : resource.operations)
      if (const auto& op = cluster.operations[index]; op.enabled && op.task == scheduler::AgentTask::monitor &&
                                                      op.interval > 0ms && op.role != scheduler::Role::stopped)
        (op.role == scheduler::Role::promoted ? is_promoted_monitored : is_monitored) = true;
    const std::string id(resource.id);
    if (!is_monitored)
      out.push_back({"configuration.monitor", Grade::warn, "", id, text::no_monitor(), text::fix_monitor(id)});
    if (resource.has_roles() && !is_promoted_monitored)
      out.push_back(
          {"configuration.monitor", Grade::warn, "", id, text::no_promoted_monitor(), text::fix_promoted_monitor(id)});
  }
  judge_timeouts(cluster, out);
}

}  // namespace relevo::doctor
