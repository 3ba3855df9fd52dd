// The checks of verify() that run the scheduler: resources that cannot be placed, fencing, and leftovers in the status.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "common/message/codes/verify.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/explain/explain.hpp"
#include "resmgr/explain/text.hpp"
#include "resmgr/explain/verify_parts.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::explain {

using namespace scheduler;

namespace {

// ---- resources that cannot run on any node

/// Returns a copy of the CIB with quorum, with all cluster nodes online, and without history or failures.
/// Other transient attributes, such as connectivity scores, are kept because rules depend on them.
cib::Document with_all_nodes_online(const cib::Document& document, LocalTime now) {
  auto result = document.clone();
  for (auto state : result.section("status").children("node_state")) {
    op_history::NodeHistory(state).erase();
    for (auto set : state.child("transient_attributes").children("instance_attributes"))
      for (auto pair = set.child("nvpair"); pair;) {
        const auto next = pair.next_sibling("nvpair");
        const auto name = xml::attribute_or(pair, "name");
        if (name.starts_with("fail-count-") || name.starts_with("last-failure-") || name == "shutdown" ||
            name == "terminate" || name == "standby" || name == "maintenance")
          set.remove_child(pair);
        pair = next;
      }
  }
  xml::set_attribute(result.root(), "have-quorum", "1");
  std::vector<std::string> names;
  for (const auto node : result.section("nodes").children("node"))
    if (xml::attribute_or(node, "type", "member") != "remote") names.emplace_back(xml::attribute_or(node, "uname"));
  for (const auto& name : names) (void)forecast::inject_node_event(result, name, forecast::NodeEvent::up, now.at);
  return result;
}

/// Lists what bans a resource from a node: `n1: location constraint l2, colocation c1 with B, which is on n2`.
UserMessage ban_reasons(const NodeExplanation& node) {
  std::vector<UserMessage> reasons;
  for (const auto& reason : node.reasons)
    if (reason.score.is_minus_infinity() && reason.cause != cause_name(ScoreCause::unavailable))
      reasons.push_back(reason.message);
  if (!reasons.empty()) return msg::verify::node_banned(node.node, join_messages(reasons, ", "));
  return node.unusable.empty() ? msg::verify::node_without_capacity(node.node)
                               : msg::explain::node_unusable(node.node, node.unusable);
}

}  // namespace

void find_unplaceable(const cib::Document& document, LocalTime now, Findings& findings) {
  const auto all_up = with_all_nodes_online(document, now);
  const auto cluster = read_cluster_state(all_up, now.at, now.utc_offset);
  if (std::none_of(cluster.nodes.begin(), cluster.nodes.end(), [](const Node& node) { return node.online; })) return;
  const auto placement = place_resources(cluster);
  for (std::uint32_t i = 0; i < cluster.instances.size(); ++i) {
    const auto& instance = cluster.instances[InstanceIndex(i)];
    const auto& assignment = placement.assignments[InstanceIndex(i)];
    if (instance.number != 0 || assignment.assigned || assignment.outcome != Outcome::no_node) continue;
    const auto name = cluster.resources[instance.resource].id;
    std::vector<UserMessage> nodes;
    const auto explanations = explain(cluster, placement, instance.resource);
    for (const auto& node : explanations.front().nodes) nodes.push_back(ban_reasons(node));
    findings.push_back({Level::warning, FindingCode::unplaceable, std::string(name),
                        msg::verify::resource_unplaceable(name, join_messages(nodes, "; "))});
  }
}

// ---- disruptive actions

namespace {

/// Collects the `planning` findings about the current state of the cluster.
class ClusterStateCheck {
 public:
  ClusterStateCheck(const ClusterState& cluster, Findings& findings) : cluster_(cluster), findings_(findings) {}

  /// Reports the nodes that will be fenced, and the unclean nodes that cannot be fenced.
  void check_fencing(const Plan& plan) {
    std::set<std::uint32_t> fenced;
    for (const auto& action : plan.actions) {
      // A guest node is fenced by restarting its container, which is ordinary recovery and needs no warning.
      if (action.task != Task::fence || action.because.why == Why::guest_unclean) continue;
      fenced.insert(action.node);
      const auto& node = plan.nodes[action.node].name;
      const auto why = reason_message(plan, action.because);
      add(node, why.empty() ? msg::verify::node_will_be_fenced(node)
                            : msg::verify::node_will_be_fenced_with_reason(node, why));
    }
    if (!cluster_.options.fencing) return;
    for (std::uint32_t n = 0; n < cluster_.nodes.size(); ++n) {
      const auto& node = cluster_.nodes[NodeIndex(n)];
      if (!node.unclean || fenced.contains(n) || node.kind == NodeKind::guest || node.kind == NodeKind::bundle)
        continue;
      add(node.name, msg::verify::unclean_node_not_fenced(node.name));
    }
  }

  void check_stale_status(const cib::Document& document) {
    for (std::uint32_t i = 0; i < cluster_.resources.size(); ++i) check_instances(ResourceIndex(i));
    for (const auto state : document.section("status").children("node_state")) check_node_state(state);
  }

 private:
  void add(std::string_view subject, UserMessage message) {
    findings_.push_back({Level::warning, FindingCode::planning, std::string(subject), std::move(message)});
  }

  /// Reports a running resource that is not configured (an orphan), or that has more instances than configured.
  void check_instances(ResourceIndex index) {
    const auto& resource = cluster_.resources[index];
    std::map<std::string_view, std::size_t> nodes;
    std::size_t all = 0, max_per_node = 0;
    for (const auto at : resource.histories)
      if (const auto& record = cluster_.histories[at]; is_active(record.role)) {
        max_per_node = std::max(max_per_node, ++nodes[cluster_.nodes[record.node].name]);
        ++all;
      }
    if (all == 0) return;
    std::vector<std::string_view> names;
    names.reserve(nodes.size());
    for (const auto& [name, count] : nodes) names.push_back(name);
    const auto where = fmt::to_string(fmt::join(names, ", "));
    if (resource.orphan)
      add(resource.id, cluster_.options.stop_orphans ? msg::verify::orphan_running(resource.id, where)
                                                     : msg::verify::orphan_not_stopped(resource.id, where));
    // Two instances of an anonymous clone on one node cannot be distinguished, so that always counts as too many.
    else if (enclosing_clone(cluster_, index) && resource.part == BundlePart::none &&
             (all > resource.clone.max || (max_per_node > 1 && !resource.clone.unique)))
      add(resource.id, msg::verify::too_many_instances(resource.id, where));
  }

  void check_node_state(const pugi::xml_node& state) {
    const auto name = xml::attribute_or(state, "uname");
    if (name.empty()) return;
    const auto at = find_node(cluster_, name);
    const bool is_remote = parse_bool(xml::attribute_or(state, "remote_node")).value_or(false);
    if (!at || (is_remote && !cluster_.nodes[*at].connection)) return add(name, msg::verify::unknown_node_state(name));
    // With fencing enabled, such a node is unclean, and check_fencing() has already reported it.
    const auto membership = cib::read_membership(state);
    const bool lost_process = membership.is_member && !membership.has_controller && membership.is_expected;
    if (!is_remote && lost_process && !cluster_.options.fencing) add(name, msg::verify::cluster_process_lost(name));
  }

  const ClusterState& cluster_;
  Findings& findings_;
};

}  // namespace

void find_disruptive_actions(const cib::Document& document, LocalTime now, const ClusterState& cluster,
                             Findings& findings) {
  PlanOptions plan_options;
  // A warning changes the exit status of crm_verify, which must be that of Pacemaker for the same file.
  plan_options.holds.reset();
  plan_options.utc_offset = now.utc_offset;
  const auto plan = scheduler::plan(document, now.at, plan_options);
  if (!plan) return findings.push_back({Level::error, FindingCode::not_valid, "", plan.error().reason});
  ClusterStateCheck check(cluster, findings);
  check.check_fencing(*plan);
  check.check_stale_status(document);
  for (const auto& warning : plan->warnings) {
    const auto is_known = [&](const Finding& one) { return one.message == warning; };
    if (std::none_of(findings.begin(), findings.end(), is_known))
      findings.push_back({Level::warning, FindingCode::suspicious, "", warning});
  }
}

}  // namespace relevo::explain
