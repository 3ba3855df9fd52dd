// Runs the scheduler on a synthetic CIB in which this node is the only member and is shutting down.
#include "resmgr/controller/local/local_plan.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/transition/engine.hpp"

namespace relevo::controller {
namespace {

/// Returns this node's name. A process that has not reached its membership daemon takes it from the saved operations.
std::string name_of(const LocalView& view) {
  if (!view.node.empty()) return view.node;
  for (const auto& op : view.actives)
    if (const auto found = op.meta.find("on_node"); found != op.meta.end()) return found->second;
  return "localhost";
}

/// Returns a copy of the CIB in which this node is the only member and has requested a shutdown.
///
/// The copy contains no failures, because a failed stop would block the resource instead of being retried.
cib::Document single_node_cib(const LocalView& view, const std::string& name, bool demote) {
  auto cib = view.cib.clone();
  auto status = cib.section("status");
  const auto uuid = node_uuid(cib, NodeId(0), name);
  std::vector<pugi::xml_node> others;
  for (const auto& state : status.children("node_state"))
    if (xml::attribute_or(state, "id") != uuid) others.push_back(state);
  for (const auto& state : others) status.remove_child(state);
  // The other nodes are shown as cleanly down and the partition as quorate, so that no stop waits for fencing.
  for (const auto& node : cib.section("nodes").children("node"))
    if (const auto id = xml::attribute_or(node, "id");
        id != uuid && xml::attribute_or(node, "type", "member") == "member")
      set_standing(cib, id, xml::attribute_or(node, "uname"), Standing::left);
  set_standing(cib, uuid, name, Standing::member);
  for (const auto* kind : {"fail-count-", "last-failure-"})
    for (const auto& attribute : attributes::transient_names(cib, uuid, kind))
      attributes::remove_transient(cib, uuid, attribute);
  attributes::set_transient(cib, uuid, "shutdown", fmt::format("{}", std::max<std::int64_t>(1, view.now.seconds)));
  set_cib_attribute(cib, "have-quorum", "1");
  set_cib_attribute(cib, "dc-uuid", uuid);
  // The replicated history may be out of date. It is replaced with one successful start or promote per active resource.
  std::vector<executor::OperationResult> history;
  for (const auto& active : view.actives) {
    auto& result = history.emplace_back();
    result.operation = active;
    result.operation.task = active.task == "promote" && demote ? "promote" : "start";
    result.operation.interval = std::chrono::milliseconds(0);
    result.operation.expected_rc = model::ocf_ok;
    result.operation.transition_key.clear();
    result.call_id = static_cast<int>(history.size());
    result.rc = model::ocf_ok;
    result.status = model::OpStatus::done;
    result.last_run = result.last_rc_change = view.now;
  }
  replace_history(cib, uuid, name, history);
  return cib;
}

bool disables_management(const pugi::xml_node& node) {
  static constexpr std::array<std::string_view, 4> unmanaged_if_false{
      "is-managed", "is-managed-default", "stop-orphan-resources", "stop-removed-resources"};
  if (std::string_view(node.name()) != "nvpair") return false;
  const auto name = xml::attribute_or(node, "name");
  const auto value = parse_bool(xml::attribute_or(node, "value"));
  if (name == "maintenance" || name == "maintenance-mode") return value.value_or(false);
  return !value.value_or(true) && std::ranges::count(unmanaged_if_false, name) != 0;
}

/// Inverts each setting below `parent` that can make a resource unmanaged.
void enable_management(pugi::xml_node parent) {
  while (const auto pair = parent.find_node(disables_management))
    xml::set_attribute(pair, "value", parse_bool(xml::attribute_or(pair, "value")).value_or(false) ? "false" : "true");
}

Result<scheduler::Plan> plan_for(const LocalView& view, const std::string& name, bool demote) {
  scheduler::PlanOptions options;
  options.utc_offset = view.utc_offset;
  auto cib = single_node_cib(view, name, demote);
  if (view.stops_unmanaged) enable_management(cib.root());
  return scheduler::plan(cib, view.now, options);
}

/// Turns the actions on these resources into milestones.
void skip_resources(scheduler::Plan& plan, const std::set<std::string>& names) {
  for (auto& action : plan.actions)
    if (action.task != scheduler::Task::milestone && names.contains(scheduler::resource_at(plan, action.resource).name))
      action.task = scheduler::Task::milestone;
}

std::set<std::string> stopped_resources(const scheduler::Plan& plan) {
  std::set<std::string> stopped;
  for (const auto& action : plan.actions)
    if (action.task == scheduler::Task::stop) stopped.insert(scheduler::resource_at(plan, action.resource).name);
  return stopped;
}

/// Turns every action other than a stop, demote or notify into a milestone, which preserves the ordering.
/// All actions become runnable, because other nodes may be about to start these resources.
void keep_stops_only(scheduler::Plan& plan) {
  using scheduler::Task;
  for (auto& action : plan.actions) {
    if (action.task != Task::stop && action.task != Task::demote && action.task != Task::notify)
      action.task = Task::milestone;
    action.runnable = true;
  }
}

/// Adds a stop without ordering, built from the operation that made the resource active.
void add_unordered_stop(scheduler::Plan& plan, const executor::Operation& active, const std::string& node,
                        bool demote) {
  const auto append = []<class Entry>(std::vector<Entry>& table, Entry entry) {
    table.push_back(std::move(entry));
    return static_cast<std::uint32_t>(table.size() - 1);
  };
  // The CIB may lack this node, so its ID is taken from the operation.
  const auto node_id = active.meta.find("on_node_uuid");
  scheduler::Action stop;
  stop.task = scheduler::Task::stop;
  stop.node = append(plan.nodes, scheduler::PlannedNode{node, node_id == active.meta.end() ? "" : node_id->second});
  stop.resource = append(plan.resources, scheduler::PlannedResource{.name = active.resource,
                                                                    .instance = active.resource,
                                                                    .standard = active.klass,
                                                                    .provider = active.provider,
                                                                    .type = active.type,
                                                                    .meta = {active.meta.begin(), active.meta.end()},
                                                                    .inside = {}});
  stop.parameters = append(plan.attributes, scheduler::Attributes(active.parameters.begin(), active.parameters.end()));
  // A pending stop does not show the role. If this node rejoined during it, the DC would promote another instance.
  if (demote && active.task == "promote") {
    auto demotion = stop;
    demotion.task = scheduler::Task::demote;
    stop.after.push_back(append(plan.actions, std::move(demotion)));
  }
  plan.actions.push_back(std::move(stop));
}

}  // namespace

bool may_be_unmanaged(const cib::Document& cib) {
  for (const auto& state : cib.section("status").children("node_state"))
    if (state.child("transient_attributes").find_node(disables_management)) return true;
  return !cib.configuration().find_node(disables_management).empty();
}

bool may_block_on_failure(const cib::Document& cib) {
  const auto blocks = [](const pugi::xml_node& node) {
    return xml::attribute_or(node, xml::attribute_or(node, "name") == "on-fail" ? "value" : "on-fail") == "block";
  };
  return !cib.configuration().find_node(blocks).empty();
}

Management read_management(const LocalView& view) {
  const auto cluster = scheduler::read_cluster_state(view.cib, view.now, view.utc_offset);
  const auto node = scheduler::find_node(cluster, name_of(view));
  if (node && cluster.nodes[*node].maintenance) return {{}, false, cluster.changes_at};
  Management management{{}, cluster.options.stop_orphans && !cluster.options.maintenance, cluster.changes_at};
  for (const auto& instance : cluster.instances) {
    auto& is_managed = management.configured[std::string(instance.history_name)];
    is_managed = is_managed || cluster.resources[instance.resource].options.managed;
  }
  for (const auto& history : cluster.histories) {
    if (history.node != node) continue;
    // If a unique clone has become anonymous, its instances still run under names such as `A:1`.
    management.configured.emplace(history.name, cluster.resources[history.resource].options.managed);
    if (history.response == scheduler::OnFail::block) management.blocked.emplace(history.name);
  }
  return management;
}

scheduler::Plan plan_local_stop(const LocalView& view, const std::set<std::string>& unmanaged, bool demote) {
  const auto name = name_of(view);
  scheduler::Plan plan;
  if (view.may_plan)
    if (auto planned = plan_for(view, name, demote)) plan = std::move(*planned);
  // This comes first, because the actions that are only skipped must not become urgent.
  transition::mark_urgent_milestones(plan);
  keep_stops_only(plan);
  if (view.stops_unmanaged) skip_resources(plan, unmanaged);
  const auto stopped = stopped_resources(plan);
  // A resource that the plan omits must not keep running on a node that is cut off.
  for (const auto& active : view.actives) {
    if (unmanaged.contains(active.resource) || stopped.contains(active.resource)) continue;
    add_unordered_stop(plan, active, name, demote);
  }
  return plan;
}

}  // namespace relevo::controller
