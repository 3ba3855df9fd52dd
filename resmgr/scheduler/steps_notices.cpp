// Creates the notifications of clones with notify=true. If any instance is demoted, stopped, started or promoted, all
// active instances are notified before and after that kind of action.
#include <algorithm>
#include <array>
#include <map>

#include "resmgr/scheduler/step_parts.hpp"
#include "resmgr/scheduler/steps.hpp"

namespace relevo::scheduler {
namespace {

constexpr std::array kinds{Task::demote, Task::stop, Task::start, Task::promote};  // Same order as ToldStep.

/// Builds the notifications of one clone or bundle.
class Telling {
 public:
  Telling(const Decided& d, Steps& steps, std::vector<InstanceIndex> copies, bool of_losses)
      : d_(d), steps_(steps), copies_(std::move(copies)), of_losses_(of_losses) {}
  void run();

 private:
  using Ids = std::vector<ActionId>;
  [[nodiscard]] Ids steps_of(Task kind, InstanceIndex i) const;
  [[nodiscard]] bool is_told(Task kind, bool before, InstanceIndex i) const;
  [[nodiscard]] Attributes lists() const;
  ActionId tell(Task kind, bool before, ActionId gate, ActionId done);

  const Decided& d_;
  Steps& steps_;
  std::vector<InstanceIndex> copies_;  ///< The instances of all primitives in the clone that receive notifications.
  bool of_losses_;                     ///< Send only post-stop notifications, for instances stopped by fencing.
  std::uint32_t lists_ = no_entry;     ///< The index of the result of lists() in Steps::attributes.
};

/// Returns the actions of this kind of one instance that cause notifications.
Telling::Ids Telling::steps_of(Task kind, InstanceIndex i) const {
  const Path& path = steps_.paths[i];
  if (of_losses_) {
    const bool is_lost = kind == Task::stop && !path.stops.empty() && steps_.actions[path.stops[0]].task == Task::fence;
    return is_lost ? path.stops : Ids{};
  }
  switch (kind) {
    case Task::demote:
      return path.demotes;
    case Task::stop:
      return path.stops;
    case Task::start:
      // Repeating a pending start causes no notification.
      return path.start == no_entry || (d_.needs[i].again && path.stops.empty()) ? Ids{} : Ids{path.start};
    default:
      return path.promote == no_entry ? Ids{} : Ids{path.promote};
  }
}

/// Returns true if the instance receives the pre-notification (`before`) or the post-notification. It must be active on
/// a reachable node at that time, so it gets none before its own start or after its own stop.
bool Telling::is_told(Task kind, bool before, InstanceIndex i) const {
  const Instance& instance = d_.facts.instances[i];
  const Course& run = d_.courses[running_state(i)];
  if (d_.places.places[i].is_held()) return false;
  const bool was = !instance.active.empty();
  const auto reachable = [&](NodeIndex n) { return d_.facts.nodes[n].online && !d_.places.fates[n].fence; };
  const bool was_reachable = was && reachable(d_.facts.records[instance.active.front()].node);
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
Attributes Telling::lists() const {
  struct List {
    std::string resources, nodes;
  };
  std::map<std::string, List, std::less<>> lists;
  for (const char* name : {"active", "inactive", "promoted", "unpromoted", "start", "stop", "promote", "demote"})
    lists[name];
  const auto put = [&](std::string_view name, InstanceIndex i, std::uint32_t node) {
    List& list = lists.find(name)->second;
    const auto append = [](std::string& to, std::string_view word) { to.append(to.empty() ? "" : " ").append(word); };
    append(list.resources, d_.facts.instances[i].name);
    if (node != no_entry) append(list.nodes, d_.facts.nodes[NodeIndex(node)].name);
  };
  for (const InstanceIndex i : copies_) {
    const Instance& instance = d_.facts.instances[i];
    for (const RecordIndex r : of_losses_ ? std::vector<RecordIndex>{} : instance.active) {
      const Record& record = d_.facts.records[r];
      put("active", i, record.node.value);
      if (record.role == Role::promoted) put("promoted", i, record.node.value);
      // An instance whose start is pending would be missing from every list of roles. PAF elects from these lists.
      const bool is_starting = record.pending == AgentTask::start && record.role != Role::promoted &&
                               d_.facts.resources[instance.resource].has_roles();
      if (record.role == Role::unpromoted || is_starting) put("unpromoted", i, record.node.value);
    }
    if (instance.active.empty() && !of_losses_) put("inactive", i, no_entry);
    for (const Task kind : kinds)
      for (const ActionId id : steps_of(kind, i)) put(operation_name(kind), i, steps_.actions[id].node);
  }
  std::string all, available;
  for (const NodeIndex n : d_.facts.nodes.indexes()) {
    const Node& node = d_.facts.nodes[n];
    all.append(all.empty() ? "" : " ").append(node.name);
    // The nodes of other bundles are never available to this resource.
    const bool foreign =
        node.kind == NodeKind::inside && top_of(d_.facts, d_.facts.instances[*node.container].resource) !=
                                             top_of(d_.facts, d_.facts.instances[copies_.front()].resource);
    const bool answers = !foreign && is_reachable(d_, n) && !node.pending && !d_.places.fates[n].fence;
    if (answers) available.append(available.empty() ? "" : " ").append(node.name);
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

/// Adds the pre- or post-notifications for one kind of action, between the milestones `gate` and `done`.
ActionId Telling::tell(Task kind, bool before, ActionId gate, ActionId done) {
  const std::uint32_t meta = steps_.add(
      Attributes{{"notify_operation", std::string(operation_name(kind))}, {"notify_type", before ? "pre" : "post"}});
  for (const InstanceIndex i : copies_) {
    if (!is_told(kind, before, i)) continue;
    const Instance& instance = d_.facts.instances[i];
    // Until the starts have run, an instance is notified on its current node. Afterwards, on its assigned node.
    const bool old_place = kind == Task::demote || kind == Task::stop || (kind == Task::start && before);
    const NodeIndex node = old_place ? d_.facts.records[instance.active.front()].node : *d_.places.places[i].wanted;
    Action notice;
    notice.task = Task::notify;
    notice.resource = i.value;
    notice.node = node.value;
    // A post-notification reports what has happened, so it is sent even if the action fails or the plan is replaced.
    notice.urgent = !before;
    notice.meta = meta;
    notice.told = lists_;
    const ActionId id = steps_.add(std::move(notice));
    steps_.wait(gate, id);
    steps_.wait(id, done);
  }
  return done;
}

/// Builds one phase per kind of action, in the order demote, stop, start, promote. Each phase runs the
/// pre-notifications, the actions and the post-notifications, and waits for the previous phase.
void Telling::run() {
  lists_ = steps_.add(lists());
  Gates gates;
  ActionId last = no_entry;
  for (std::size_t k = 0; k < kinds.size(); ++k) {
    const Task kind = kinds[k];
    Ids all;
    for (const InstanceIndex i : copies_) {
      const Ids steps = steps_of(kind, i);
      all.insert(all.end(), steps.begin(), steps.end());
    }
    if (all.empty()) continue;
    Gate& gate = gates[k];
    const ActionId opens = gate.opens = steps_.add(Action{}), told = gate.told = steps_.add(Action{});
    steps_.wait(last, opens);
    if (!of_losses_) tell(kind, true, opens, told);
    steps_.wait(opens, told);
    const ActionId done = gate.done = steps_.add(Action{});
    steps_.wait(told, done);
    for (const ActionId id : all) {
      // Fencing never waits for notifications.
      if (steps_.actions[id].task != Task::fence) steps_.wait(told, id);
      steps_.wait(id, done);
    }
    // A repeated start causes no notification, but it runs in the same phase as the other starts.
    for (const InstanceIndex i : copies_)
      if (kind == Task::start && !of_losses_) {
        steps_.wait(told, steps_.paths[i].start);
        steps_.wait(steps_.paths[i].start, done);
      }
    last = gate.over = steps_.add(Action{});
    tell(kind, false, done, last);
    steps_.wait(done, last);
  }
  for (const InstanceIndex i : copies_) steps_.gates[d_.facts.instances[i].resource] = gates;
  if (last == no_entry) return;
  // The actions themselves get the notify_* attributes too. Recurring monitors start after the last notification.
  for (const InstanceIndex i : copies_)
    for (const Task kind : kinds)
      for (const ActionId id : steps_of(kind, i))
        if (steps_.actions[id].task == kind) steps_.actions[id].told = lists_;
  for (const InstanceIndex i : copies_)
    for (const ActionId monitor : steps_.paths[i].monitors) steps_.wait(last, monitor);
}

}  // namespace

Notices notices_for(const Facts& facts, ResourceIndex r) {
  const Resource& resource = facts.resources[r];
  if (resource.kind != ResourceKind::primitive || resource.instances.empty()) return Notices::none;
  if (resource.copies.notify) return Notices::all;
  if (!copied_by(facts, r)) return Notices::none;
  const auto meta = meta_attributes(facts, r);
  const bool asks =
      std::any_of(meta.begin(), meta.end(), [](const Attribute& a) { return a.name == "notify" && a.value == "true"; });
  return !asks ? Notices::none : resource.part == Part::content ? Notices::all : Notices::of_losses;
}

void add_notices(const Decided& d, Steps& steps) {
  std::map<std::pair<ResourceIndex, Notices>, std::vector<InstanceIndex>> clones;
  for (const ResourceIndex r : d.facts.resources.indexes()) {
    const Notices notices = notices_for(d.facts, r);
    if (notices == Notices::none) continue;
    std::vector<InstanceIndex>& copies = clones[{copied_by(d.facts, r).value_or(r), notices}];
    for (const InstanceIndex i : d.facts.resources[r].instances) copies.push_back(i);
  }
  for (auto& [clone, copies] : clones) Telling(d, steps, std::move(copies), clone.second == Notices::of_losses).run();
}

}  // namespace relevo::scheduler
