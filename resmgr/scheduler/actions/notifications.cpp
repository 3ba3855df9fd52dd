// Creates the notifications of clones with notify=true. If any instance is demoted, stopped, started or promoted, all
// active instances are notified before and after that kind of action.
#include <algorithm>
#include <array>
#include <map>

#include "resmgr/scheduler/actions/action_helpers.hpp"
#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {
namespace {

/// A kind of action that has notifications, and the member of NotifyPhases that holds its milestones.
struct NotifiedTask {
  Task task;
  NotifyMilestones NotifyPhases::* milestones;
};

/// The phases run in this order.
constexpr std::array notified_tasks{
    NotifiedTask{Task::demote, &NotifyPhases::demote}, NotifiedTask{Task::stop, &NotifyPhases::stop},
    NotifiedTask{Task::start, &NotifyPhases::start}, NotifiedTask{Task::promote, &NotifyPhases::promote}};

/// Builds the notifications of one clone or bundle.
class NotifyBuilder {
 public:
  NotifyBuilder(const SchedulingContext& ctx, ActionGraph& actions, std::vector<InstanceIndex> instances,
                bool fenced_only)
      : ctx_(ctx), graph_(actions), instances_(std::move(instances)), fenced_only_(fenced_only) {}
  void run();

 private:
  using Ids = std::vector<ActionId>;
  [[nodiscard]] Ids actions_of(Task kind, InstanceIndex i) const;
  [[nodiscard]] bool is_notified(Task kind, bool before, InstanceIndex i) const;
  [[nodiscard]] Attributes lists() const;
  ActionId add_notify_actions(Task kind, bool before, ActionId milestone, ActionId done);

  const SchedulingContext& ctx_;
  ActionGraph& graph_;
  std::vector<InstanceIndex> instances_;  ///< The instances of all primitives in the clone that receive notifications.
  bool fenced_only_;                      ///< Send only post-stop notifications, for instances stopped by fencing.
  std::uint32_t lists_ = no_entry;        ///< The index of the result of lists() in ActionGraph::attributes.
};

/// Returns the actions of this kind of one instance that cause notifications.
NotifyBuilder::Ids NotifyBuilder::actions_of(Task kind, InstanceIndex i) const {
  const InstanceActions& actions = graph_.instances[i];
  if (fenced_only_) {
    const bool is_lost =
        kind == Task::stop && !actions.stops.empty() && graph_.actions[actions.stops[0]].task == Task::fence;
    return is_lost ? actions.stops : Ids{};
  }
  switch (kind) {
    case Task::demote:
      return actions.demotes;
    case Task::stop:
      return actions.stops;
    case Task::start:
      // Repeating a pending start causes no notification.
      return actions.start == no_entry || (ctx_.diffs[i].repeat && actions.stops.empty()) ? Ids{} : Ids{actions.start};
    default:
      return actions.promote == no_entry ? Ids{} : Ids{actions.promote};
  }
}

/// Returns true if the instance receives the pre-notification (`before`) or the post-notification. It must be active on
/// a reachable node at that time, so it gets none before its own start or after its own stop.
bool NotifyBuilder::is_notified(Task kind, bool before, InstanceIndex i) const {
  const Instance& instance = ctx_.cluster.instances[i];
  const StateChange& run = ctx_.changes[running_state(i)];
  if (ctx_.placement.assignments[i].is_held()) return false;
  const bool was_active = !instance.active.empty();
  const auto reachable = [&](NodeIndex n) { return ctx_.cluster.nodes[n].online && !ctx_.placement.nodes[n].fence; };
  const bool was_reachable = was_active && reachable(ctx_.cluster.histories[instance.active.front()].node);
  // An instance can stay active without an assigned node. It is then notified where it runs.
  if (!was_reachable && !ctx_.placement.assignments[i].assigned) return false;
  switch (kind) {
    case Task::demote:
      return was_reachable;
    case Task::stop:
      return before ? was_reachable : was_reachable && !run.ends;
    case Task::start:
      return before ? was_reachable && !run.ends : run.holds;
    default:
      return run.holds;
  }
}

/// Returns the `notify_*` meta attributes. They are the same in all notifications of the plan, and describe the state
/// before the plan and all planned actions. In each pair of lists, the n-th resource belongs to the n-th node.
Attributes NotifyBuilder::lists() const {
  struct List {
    std::string resources, nodes;
  };
  std::map<std::string, List, std::less<>> lists;
  for (const char* name : {"active", "inactive", "promoted", "unpromoted", "start", "stop", "promote", "demote"})
    lists[name];
  const auto put = [&](std::string_view name, InstanceIndex i, std::uint32_t node) {
    List& list = lists.find(name)->second;
    const auto append = [](std::string& to, std::string_view word) { to.append(to.empty() ? "" : " ").append(word); };
    append(list.resources, ctx_.cluster.instances[i].name);
    if (node != no_entry) append(list.nodes, ctx_.cluster.nodes[NodeIndex(node)].name);
  };
  for (const InstanceIndex i : instances_) {
    const Instance& instance = ctx_.cluster.instances[i];
    for (const HistoryIndex r : fenced_only_ ? std::vector<HistoryIndex>{} : instance.active) {
      const ResourceHistory& history = ctx_.cluster.histories[r];
      put("active", i, history.node.value);
      if (history.role == Role::promoted) put("promoted", i, history.node.value);
      // An instance whose start is pending would be missing from every list of roles. PAF elects from these lists.
      const bool is_starting = history.pending == AgentTask::start && history.role != Role::promoted &&
                               ctx_.cluster.resources[instance.resource].has_roles();
      if (history.role == Role::unpromoted || is_starting) put("unpromoted", i, history.node.value);
    }
    if (instance.active.empty() && !instance.surplus && !fenced_only_) put("inactive", i, no_entry);
    for (const auto& [kind, milestones] : notified_tasks)
      for (const ActionId id : actions_of(kind, i)) put(operation_name(kind), i, graph_.actions[id].node);
  }
  std::string all, available;
  for (const NodeIndex n : ctx_.cluster.nodes.indexes()) {
    const Node& node = ctx_.cluster.nodes[n];
    all.append(all.empty() ? "" : " ").append(node.name);
    // The nodes of other bundles are never available to this resource.
    const bool foreign =
        node.kind == NodeKind::bundle && top_of(ctx_.cluster, ctx_.cluster.instances[*node.container].resource) !=
                                             top_of(ctx_.cluster, ctx_.cluster.instances[instances_.front()].resource);
    const bool is_available = !foreign && is_reachable(ctx_, n) && !node.pending && !ctx_.placement.nodes[n].fence;
    if (is_available) available.append(available.empty() ? "" : " ").append(node.name);
  }
  Attributes set{{"notify_all_uname", all}, {"notify_available_uname", available}};
  // As in Pacemaker, an empty list is a single space, and the roles also appear under their legacy names.
  const auto or_blank = [](const std::string& text) { return text.empty() ? std::string(" ") : text; };
  for (const auto& [name, list] : lists) {
    set.emplace_back("notify_" + name + "_resource", or_blank(list.resources));
    if (name != "inactive") set.emplace_back("notify_" + name + "_uname", or_blank(list.nodes));
    const char* old_name = name == "promoted" ? "master" : name == "unpromoted" ? "slave" : nullptr;
    if (old_name == nullptr) continue;
    set.emplace_back(std::string("notify_") + old_name + "_resource", or_blank(list.resources));
    set.emplace_back(std::string("notify_") + old_name + "_uname", or_blank(list.nodes));
  }
  std::sort(set.begin(), set.end());
  return set;
}

/// Adds the pre- or post-notifications for one kind of action, between the milestones `milestone` and `done`.
ActionId NotifyBuilder::add_notify_actions(Task kind, bool before, ActionId milestone, ActionId done) {
  const std::uint32_t meta = graph_.add(
      Attributes{{"notify_operation", std::string(operation_name(kind))}, {"notify_type", before ? "pre" : "post"}});
  for (const InstanceIndex i : instances_) {
    if (!is_notified(kind, before, i)) continue;
    const Instance& instance = ctx_.cluster.instances[i];
    // Until the starts have run, an instance is notified on its current node. Afterwards, on its assigned node.
    const bool on_current_node = kind == Task::demote || kind == Task::stop || (kind == Task::start && before);
    const auto assigned = ctx_.placement.assignments[i].assigned;
    const NodeIndex node =
        on_current_node || !assigned ? ctx_.cluster.histories[instance.active.front()].node : *assigned;
    Action notification;
    notification.task = Task::notify;
    notification.resource = i.value;
    notification.node = node.value;
    // A post-notification reports what has happened, so it is sent even if the action fails or the plan is replaced.
    notification.urgent = !before;
    notification.meta = meta;
    notification.told = lists_;
    const ActionId id = graph_.add(std::move(notification));
    graph_.add_dependency(milestone, id);
    graph_.add_dependency(id, done);
  }
  return done;
}

/// Builds one phase per kind of action, in the order demote, stop, start, promote. Each phase runs the
/// pre-notifications, the actions and the post-notifications, and waits for the previous phase.
void NotifyBuilder::run() {
  lists_ = graph_.add(lists());
  NotifyPhases phases;
  ActionId last = no_entry;
  for (const auto& [kind, milestones] : notified_tasks) {
    Ids all;
    for (const InstanceIndex i : instances_) {
      const Ids actions = actions_of(kind, i);
      all.insert(all.end(), actions.begin(), actions.end());
    }
    if (all.empty()) continue;
    NotifyMilestones& milestone = phases.*milestones;
    const ActionId pre_begin = milestone.pre_begin = graph_.add(Action{}),
                   pre_done = milestone.pre_done = graph_.add(Action{});
    graph_.add_dependency(last, pre_begin);
    if (!fenced_only_) add_notify_actions(kind, true, pre_begin, pre_done);
    graph_.add_dependency(pre_begin, pre_done);
    const ActionId done = milestone.actions_done = graph_.add(Action{});
    graph_.add_dependency(pre_done, done);
    for (const ActionId id : all) {
      // Fencing never waits for notifications.
      if (graph_.actions[id].task != Task::fence) graph_.add_dependency(pre_done, id);
      graph_.add_dependency(id, done);
    }
    // A repeated start causes no notification, but it runs in the same phase as the other starts.
    for (const InstanceIndex i : instances_)
      if (kind == Task::start && !fenced_only_) {
        graph_.add_dependency(pre_done, graph_.instances[i].start);
        graph_.add_dependency(graph_.instances[i].start, done);
      }
    last = milestone.post_done = graph_.add(Action{});
    add_notify_actions(kind, false, done, last);
    graph_.add_dependency(done, last);
  }
  for (const InstanceIndex i : instances_) graph_.notify_phases[ctx_.cluster.instances[i].resource] = phases;
  if (last == no_entry) return;
  // The actions themselves get the notify_* attributes too. Recurring monitors start after the last notification.
  for (const InstanceIndex i : instances_)
    for (const auto& [kind, milestones] : notified_tasks)
      for (const ActionId id : actions_of(kind, i))
        if (graph_.actions[id].task == kind) graph_.actions[id].told = lists_;
  for (const InstanceIndex i : instances_)
    for (const ActionId monitor : graph_.instances[i].monitors) graph_.add_dependency(last, monitor);
}

}  // namespace

NotifyMode notify_mode(const ClusterState& cluster, ResourceIndex r) {
  const Resource& resource = cluster.resources[r];
  if (resource.kind != ResourceKind::primitive || resource.instances.empty()) return NotifyMode::none;
  if (resource.clone.notify) return NotifyMode::all;
  if (!enclosing_clone(cluster, r)) return NotifyMode::none;
  const auto meta = meta_attributes(cluster, r);
  const bool wants_notify =
      std::any_of(meta.begin(), meta.end(), [](const Attribute& a) { return a.name == "notify" && a.value == "true"; });
  return !wants_notify                          ? NotifyMode::none
         : resource.part == BundlePart::content ? NotifyMode::all
                                                : NotifyMode::fenced_only;
}

void add_notifications(const SchedulingContext& ctx, ActionGraph& actions) {
  std::map<std::pair<ResourceIndex, NotifyMode>, std::vector<InstanceIndex>> clones;
  for (const ResourceIndex r : ctx.cluster.resources.indexes()) {
    const NotifyMode mode = notify_mode(ctx.cluster, r);
    if (mode == NotifyMode::none) continue;
    std::vector<InstanceIndex>& instances = clones[{enclosing_clone(ctx.cluster, r).value_or(r), mode}];
    for (const InstanceIndex i : ctx.cluster.resources[r].instances) instances.push_back(i);
  }
  for (auto& [clone, instances] : clones)
    NotifyBuilder(ctx, actions, std::move(instances), clone.second == NotifyMode::fenced_only).run();
}

}  // namespace relevo::scheduler
