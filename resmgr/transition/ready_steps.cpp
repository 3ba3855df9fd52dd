// Keeps the steps whose inputs are done in queues, and fires them in the order of the plan.
// A result updates only the dependents of its step, so its cost does not depend on the size of the plan.
#include <algorithm>
#include <unordered_map>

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
    ready_[{ready.action.node(), ready.next_node}].insert(step);
    if (ready.action->task == scheduler::Task::start) ++ready_starts_[ready.action.node()];
  }
}

void Engine::set_progress(std::size_t step, Progress progress) {
  Step& changed = steps_[step];
  if (std::exchange(changed.progress, progress) == Progress::waiting) {
    --unfinished_;
    const auto queue = ready_.find({changed.action.node(), changed.next_node});
    if (queue != ready_.end() && queue->second.erase(step) > 0) {
      if (changed.action->task == scheduler::Task::start) --ready_starts_[changed.action.node()];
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

/// Counts for each node the actions in flight, the starts that are ready, and the starts that follow a stop in flight.
std::map<std::string_view, std::size_t> Engine::work_ahead() const {
  auto ahead = ready_starts_;
  for (const auto& [serial, flight] : flights_) {
    ++ahead[flight.firing.action.node()];
    if (flight.step && !steps_[*flight.step].next_node.empty()) ++ahead[steps_[*flight.step].next_node];
  }
  return ahead;
}

void Engine::fire_ready(Instant now, std::vector<Firing>& fired) {
  if (ready_.empty()) return;
  // Stops are quicker than starts. Without a limit, most resources of a large move would be down at the same time.
  // A node may have half as many starts coming as it can run at once, so that it never waits for a stop.
  const bool has_moves = std::ranges::any_of(ready_, [](const auto& queue) { return !queue.first.second.empty(); });
  auto ahead = has_moves ? work_ahead() : std::map<std::string_view, std::size_t>();
  const auto enough = limits_.node_limit + (limits_.node_limit / 2);
  std::unordered_map<std::string_view, std::size_t> running;
  for (const auto& [serial, flight] : flights_) ++running[flight.firing.action.node()];

  std::set<std::size_t> heads;  // the next step of each queue that is not blocked
  for (const auto& [key, queue] : ready_) heads.insert(*queue.begin());
  while (!heads.empty() && (limits_.batch_limit == 0 || flights_.size() < limits_.batch_limit)) {
    const std::size_t index = heads.extract(heads.begin()).value();
    const Step& step = steps_[index];
    const bool moves = !step.next_node.empty();
    if (limits_.node_limit > 0 &&
        (running[step.action.node()] >= limits_.node_limit || (moves && ahead[step.next_node] >= enough)))
      continue;
    const auto& queue = ready_.at({step.action.node(), step.next_node});
    if (const auto next = queue.upper_bound(index); next != queue.end()) heads.insert(*next);
    if (is_held(step.action) || !within_limits(step.action)) continue;
    if (moves) ++ahead[step.next_node];
    ++running[step.action.node()];
    fired.push_back(launch(index, now));
  }
}

}  // namespace relevo::transition
