// Keeps the steps whose inputs are done in queues, and fires them in the order of the plan.
// A result updates only the dependents of its step, so its cost does not depend on the size of the plan.
#include <algorithm>

#include "resmgr/transition/engine.hpp"

namespace relevo::transition {

bool Engine::satisfies(Progress input, const Step& dependent) {
  return input == Progress::done || (input == Progress::failed && dependent.action->urgent);
}

void Engine::build_queues() {
  ready_.clear();
  ready_starts_.clear();
  passable_.clear();
  unfinished_ = 0;
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    Step& step = steps_[i];
    for (const scheduler::ActionId input : step.action->after) {
      if (input >= steps_.size() || satisfies(steps_[input].progress, step)) continue;
      steps_[input].dependents.push_back(i);
      ++step.open_inputs;
    }
    if (step.progress == Progress::waiting) ++unfinished_;
    if (step.open_inputs == 0) enqueue(i);
  }
}

void Engine::enqueue(std::size_t step) {
  const Step& ready = steps_[step];
  const bool waits = ready.progress == Progress::waiting;
  if (ready.progress == Progress::ahead || (waits && ready.action->task == scheduler::Task::milestone)) {
    passable_.push_back(step);
  } else if (waits) {
    ready_[{node_class(ready.action), ready.next_node}].insert(step);
    if (ready.action->task == scheduler::Task::start) ++ready_starts_[node_class(ready.action)];
  }
}

void Engine::set_progress(std::size_t step, Progress progress) {
  Step& changed = steps_[step];
  if (std::exchange(changed.progress, progress) == Progress::waiting) {
    --unfinished_;
    const auto queue = ready_.find({node_class(changed.action), changed.next_node});
    if (queue != ready_.end() && queue->second.erase(step) > 0) {
      if (changed.action->task == scheduler::Task::start) --ready_starts_[node_class(changed.action)];
      if (queue->second.empty()) ready_.erase(queue);
    }
  }
  if (progress == Progress::failed) ++unfinished_;
  // `done` and `failed` are final, so each input is counted down only once.
  for (const std::size_t dependent : changed.dependents)
    if (satisfies(progress, steps_[dependent]) && --steps_[dependent].open_inputs == 0) enqueue(dependent);
}

/// Pseudo-actions, and steps that succeeded ahead of their inputs, are done as soon as their inputs are.
void Engine::pass_pseudo() {
  while (!passable_.empty()) {
    const std::size_t step = passable_.back();
    passable_.pop_back();
    const Progress progress = steps_[step].progress;
    if (progress == Progress::waiting || progress == Progress::ahead) set_progress(step, Progress::done);
  }
}

Engine::NodeClass Engine::node_class(const ActionRef& action) const {
  if (limits_.address_limit == 0 || !action.is_batched()) return {action.node(), ActionClass::general};
  const bool is_monitor = action->interval.count() > 0 && action->task != scheduler::Task::cancel;
  return {action.node(), is_monitor ? ActionClass::address_monitor : ActionClass::address};
}

std::size_t Engine::limit_of(ActionClass action_class) const {
  return action_class == ActionClass::general ? limits_.node_limit : limits_.address_limit;
}

void Engine::count_flight(const ActionRef& action, int change) {
  running_[action.node()][node_class(action).second] += change;
}

std::size_t Engine::running(NodeClass where) const {
  const auto node = running_.find(where.first);
  if (node == running_.end() || !node->second.contains(where.second)) return 0;
  return static_cast<std::size_t>(node->second.at(where.second));
}

/// Sending one action for each result would leave the node with batches of one.
bool Engine::may_begin_batch(NodeClass where) const {
  if (where.second == ActionClass::general) return limits_.node_limit == 0 || running(where) < limits_.node_limit;
  // Clients wait for the starts, and not for the monitors that follow them.
  if (where.second == ActionClass::address_monitor && running({where.first, ActionClass::address}) > limits_.node_limit)
    return false;
  return running(where) <= limits_.address_limit / 2;
}

/// Counts for each node the actions in flight, the starts that are ready, and the starts that follow a stop in flight.
std::map<Engine::NodeClass, std::size_t> Engine::work_ahead() const {
  auto ahead = ready_starts_;
  for (const auto& [serial, flight] : flights_) {
    const auto where = node_class(flight.firing.action);
    ++ahead[where];
    if (flight.step && !steps_[*flight.step].next_node.empty()) ++ahead[{steps_[*flight.step].next_node, where.second}];
  }
  return ahead;
}

void Engine::fire_ready(Instant now, std::vector<Firing>& fired) {
  std::set<std::size_t> heads;  // the next step of each queue that is not blocked
  bool has_moves = false;
  for (const auto& [key, queue] : ready_) {
    if (!may_begin_batch(key.first)) continue;
    heads.insert(*queue.begin());
    has_moves = has_moves || !key.second.empty();
  }
  auto ahead = has_moves ? work_ahead() : std::map<NodeClass, std::size_t>();
  while (!heads.empty() && (limits_.batch_limit == 0 || flights_.size() < limits_.batch_limit)) {
    const std::size_t index = heads.extract(heads.begin()).value();
    const Step& step = steps_[index];
    const bool moves = !step.next_node.empty();
    const auto where = node_class(step.action);
    const NodeClass target{step.next_node, where.second};
    // Stops are quicker than starts. Without a limit, most resources of a large move would be down at the same time.
    // A node may have half as many starts coming as it can run at once, so that it never waits for a stop.
    const auto limit = limit_of(where.second);
    if (limit > 0 && (running(where) >= limit || (moves && ahead[target] >= limit + (limit / 2)))) continue;
    const auto& queue = ready_.at({where, step.next_node});
    if (const auto next = queue.upper_bound(index); next != queue.end()) heads.insert(*next);
    if (is_held(step.action) || !within_limits(step.action)) continue;
    if (moves) ++ahead[target];
    fired.push_back(launch(index, now));
  }
}

}  // namespace relevo::transition
