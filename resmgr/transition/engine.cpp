// Implements the transition engine. docs/internals/transitions.md explains how a new plan treats pending actions.
#include "resmgr/transition/engine.hpp"

#include <algorithm>
#include <memory>

#include "common/message/codes/planner.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::transition {
namespace {

using scheduler::Task;

/// The same work on the same thing: what a new plan may adopt. Other parameters make it other work.
bool is_same_work(const ActionRef& a, const ActionRef& b) {
  if (a->interval != b->interval || a->expected_rc != b->expected_rc || a.resource().name != b.resource().name ||
      a.node() != b.node() || a.operation() != b.operation())
    return false;
  const auto of_a = a.attributes(), of_b = b.attributes();
  return of_a.parameters == of_b.parameters && (a->task != Task::notify || of_a.meta == of_b.meta) &&
         (!scheduler::uses_fence_device(a->task) || lets_in(a) == lets_in(b));
}

/// By what name its result is told.
std::string_view task_in_results(const ActionRef& action) {
  return action->task == Task::forget ? "lrm_delete" : action.operation();
}

bool is_migration(const ActionRef& action) {
  return action->task == Task::migrate_to || action->task == Task::migrate_from;
}

/// One of several that share a name in the histories: those on other nodes are other instances.
bool is_instance(const ActionRef& action) {
  return !action.resource().instance.empty() && action.resource().instance != action.resource().name;
}

bool is_pseudo(const ActionRef& action) { return action->task == Task::milestone; }

/// Monitors only look: whatever another plan does with the resource need not wait for them.
bool changes_resource(const ActionRef& action) {
  return action.operation() != "monitor" && action->task != Task::notify && scheduler::runs_agent(action->task);
}

}  // namespace

bool lets_in(const ActionRef& fence) {
  const auto meta = fence.attributes().meta;
  const auto how = meta.find("stonith_action");
  return how != meta.end() && how->second == "on";
}

std::string key_of(const Firing& firing) {
  return std::to_string(firing.action.id()) + ":" + std::to_string(firing.plan) + ":" +
         std::to_string(firing.action->expected_rc) + ":";
}

void Engine::set_plan(scheduler::Plan plan, const Limits& limits, bool nothing_happened) {
  keep_tail();
  const auto previous = std::exchange(steps_, {});
  std::multimap<std::string_view, const ActionRef*> done;
  for (const Step& step : previous) {
    const bool has_succeeded = step.progress == Progress::done || step.progress == Progress::ahead;
    if (nothing_happened && has_succeeded && !is_pseudo(step.action))
      done.emplace(step.action.resource().name, &step.action);
  }
  limits_ = limits;
  ++plan_number_;
  const auto shared = std::make_shared<const scheduler::Plan>(std::move(plan));
  steps_.reserve(shared->actions.size());
  for (scheduler::ActionId id = 0; id < shared->actions.size(); ++id) {
    // The dependents of a withheld action never fire, because one of their inputs is dropped. They still count as
    // waiting: such a start paces the stop before it, and an earlier success of such an action is remembered.
    const auto* hold = scheduler::find_hold(*shared, shared->actions[id]);
    const bool waits = shared->actions[id].runnable || (hold != nullptr && hold->kind == scheduler::HoldKind::waiting);
    steps_.push_back({ActionRef(shared, id), waits ? Progress::waiting : Progress::dropped});
  }
  for (Step& step : steps_) {
    const auto is_it = [&](const auto& entry) { return is_same_work(step.action, *entry.second); };
    const auto [first, last] = done.equal_range(step.action.resource().name);
    if (step.progress == Progress::waiting && std::any_of(first, last, is_it))
      step.progress = inputs_done(step) ? Progress::done : Progress::ahead;
  }
  link_moves();
  running_.clear();  // the classes depend on the limits
  for (auto& [serial, flight] : flights_) {
    flight.step.reset();
    flight.firing.action.release_plan();
    count_flight(flight.firing.action, 1);
  }
  std::vector<bool> reached(steps_.size(), false);
  for (std::size_t i = 0; i < steps_.size(); ++i) adopt(i, reached);
  build_queues();
}

/// What is stopped and started again: each stop knows where it goes on.
void Engine::link_moves() {
  const auto name = [](const ActionRef& action) -> std::string_view {
    return action.resource().instance.empty() ? action.resource().name : action.resource().instance;
  };
  std::map<std::string_view, std::string_view> starts;
  for (const Step& step : steps_)
    if (step.progress == Progress::waiting && step.action->task == Task::start)
      starts.emplace(name(step.action), step.action.node());
  for (Step& step : steps_) {
    if (step.action->task != Task::stop) continue;
    if (const auto found = starts.find(name(step.action)); found != starts.end()) step.next_node = found->second;
  }
}

/// Work in flight counts as this step only when nothing that the plan wants before it is missing: a monitor from
/// before a restart is not the monitor after it. Actions come in an order that respects what they wait for. `reached`:
/// in flight, or a pseudo-action with nothing missing before it.
void Engine::adopt(std::size_t i, std::vector<bool>& reached) {
  Step& step = steps_[i];
  if (step.progress != Progress::waiting) return;
  const auto& after = step.action->after;
  const bool free = std::all_of(after.begin(), after.end(),
                                [&](scheduler::ActionId id) { return id >= steps_.size() || reached[id]; });
  if (!free) return;
  if (is_pseudo(step.action)) reached[i] = true;
  for (const auto serial : flights_of(step.action.resource().name)) {
    Flight& flight = flights_.at(serial);
    if (flight.step || flight.tail != 0 || !is_same_work(step.action, flight.firing.action)) continue;
    flight.step = i;
    step.progress = Progress::in_flight;
    reached[i] = true;
    return;
  }
}

void Engine::clear() {
  steps_.clear();
  tail_.clear();
  flights_.clear();
  serials_.clear();
  deadlines_.clear();
  running_.clear();
  build_queues();
}

bool Engine::inputs_done(const Step& step) const {
  return std::all_of(step.action->after.begin(), step.action->after.end(), [&](scheduler::ActionId id) {
    return id >= steps_.size() || satisfies(steps_[id].progress, step);
  });
}

/// Something of an older plan still changes this resource, or its result would be taken for this action's: whatever
/// the new plan wants with it must wait for the end.
bool Engine::is_held(const ActionRef& action) const {
  if (action.resource().name.empty()) return false;
  if (has_tail(action)) return true;
  return std::ranges::any_of(flights_of(action.resource().name), [&](std::uint64_t serial) {
    const Flight& flight = flights_.at(serial);
    const ActionRef& other = flight.firing.action;
    if (flight.step || flight.tail != 0) return false;
    // Instances on different nodes are independent, except that they share promoted-max.
    const bool competes =
        action->task == Task::promote && (other->task == Task::promote || other->task == Task::demote);
    if (is_instance(action) && other.node() != action.node() && !competes) return false;
    const bool same_result =
        other.node() == action.node() && other.operation() == action.operation() && other->interval == action->interval;
    return changes_resource(other) || same_result;
  });
}

bool Engine::within_limits(const ActionRef& action) const {
  if (limits_.batch_limit > 0 && flights_.size() >= limits_.batch_limit) return false;
  const auto count_flights = [this](auto matches) {
    return static_cast<std::size_t>(
        std::ranges::count_if(flights_, [&](const auto& entry) { return matches(entry.second.firing.action); }));
  };
  // A migrate_from completes a migration that has already been counted, so it never waits.
  if (action->task == Task::migrate_to && limits_.migration_limit)
    for (const auto* node : {&action.node(), &action.peer()}) {
      const auto involves_node = [&](const ActionRef& other) {
        return is_migration(other) && (other.node() == *node || other.peer() == *node);
      };
      // A limit of 0 would block the transition forever.
      if (count_flights(involves_node) >= std::max<std::size_t>(*limits_.migration_limit, 1)) return false;
    }
  const auto where = node_class(action);
  return limit_of(where.second) == 0 || running(where) < limit_of(where.second);
}

void Engine::add_flight(Flight flight) {
  const auto serial = flight.firing.serial;
  count_flight(flight.firing.action, 1);
  serials_.emplace(flight.firing.action.resource().name, serial);
  deadlines_.insert(flight.deadline);
  flights_.emplace(serial, std::move(flight));
}

std::vector<std::uint64_t> Engine::flights_of(const std::string& resource) const {
  std::vector<std::uint64_t> serials;
  for (auto [one, end] = serials_.equal_range(resource); one != end; ++one) serials.push_back(one->second);
  return serials;
}

Firing Engine::launch(std::size_t i, Instant now) {
  const Step& step = steps_[i];
  set_progress(i, Progress::in_flight);
  Firing firing{++last_serial_, plan_number_, step.action};
  // Whoever fences has times of his own, and always comes to an end.
  const bool ends_by_itself = scheduler::uses_fence_device(step.action->task);
  const auto deadline =
      ends_by_itself ? Instant::max() : now + step.action->start_delay + step.action->timeout + limits_.cluster_delay;
  add_flight({firing, deadline, i, 0});
  return firing;
}

std::vector<Firing> Engine::fire(Instant now) {
  pass_pseudo();
  std::vector<Firing> fired;
  fire_tail(now, fired);
  fire_ready(now, fired);
  return fired;
}

std::vector<Firing> Engine::fire_early(bool (*matches)(const ActionRef&), Instant now) {
  std::vector<Firing> fired;
  for (std::size_t i = 0; i < steps_.size(); ++i)
    if (steps_[i].progress == Progress::waiting && matches(steps_[i].action)) fired.push_back(launch(i, now));
  return fired;
}

Verdict Engine::finish(std::map<std::uint64_t, Flight>::iterator flight, bool success) {
  const auto step = flight->second.step;
  const auto serial = flight->first, tail = flight->second.tail;
  const ActionRef& action = flight->second.firing.action;
  count_flight(action, -1);
  serials_.erase(std::find_if(serials_.lower_bound(action.resource().name), serials_.end(),
                              [&](const auto& entry) { return entry.second == serial; }));
  deadlines_.erase(deadlines_.find(flight->second.deadline));
  flights_.erase(flight);
  for (TailStep& each : tail_) {
    each.flights.erase(serial);
    if (tail != 0 && each.number == tail) finish_in_tail(each);
  }
  if (tail != 0) return Verdict::expected;
  if (!step) return Verdict::foreign;
  set_progress(*step, !success ? Progress::failed : steps_[*step].open_inputs == 0 ? Progress::done : Progress::ahead);
  return success ? Verdict::expected : Verdict::failed;
}

Verdict Engine::on_result(const std::string& resource, const std::string& node, const std::string& task,
                          std::chrono::milliseconds interval, int rc, bool executed, std::string_view transition_key) {
  auto found = flights_.end();
  for (const auto serial : flights_of(resource)) {
    const auto it = flights_.find(serial);
    const ActionRef& action = it->second.firing.action;
    if (task_in_results(action) != task || action.node() != node || action->interval != interval) continue;
    const bool exact = transition_key.starts_with(key_of(it->second.firing));
    if (exact || found == flights_.end()) found = it;
    if (exact) break;
  }
  if (found == flights_.end()) return Verdict::foreign;
  const bool expected = rc == found->second.firing.action->expected_rc || task == "notify";
  const Firing ended = found->second.firing;
  const auto verdict = finish(found, executed && expected);
  end_recurring(ended);
  return verdict;
}

/// Who cancels a recurring operation, or stops its resource, hears no first result of it any more: nobody must wait for
/// that.
void Engine::end_recurring(const Firing& end) {
  const ActionRef& action = end.action;
  const bool is_cancel = action->task == Task::cancel;
  if (!is_cancel && action->task != Task::stop) return;
  for (const auto serial : flights_of(action.resource().name)) {
    const auto it = flights_.find(serial);
    const ActionRef& other = it->second.firing.action;
    const bool is_older = it->first < end.serial && scheduler::runs_agent(other->task) && other->interval.count() > 0;
    const bool is_meant = !is_cancel || (other->interval == action->interval && other.operation() == "monitor");
    if (is_older && is_meant && other.node() == action.node()) finish(it, false);
  }
}

Verdict Engine::on_shutdown(const std::string& node) {
  for (auto it = flights_.begin(); it != flights_.end(); ++it)
    if (it->second.firing.action->task == Task::shutdown && it->second.firing.action.node() == node)
      return finish(it, true);
  return Verdict::foreign;
}

Verdict Engine::on_fenced(const std::string& node, bool on, bool success) {
  // A node has one pending fence at a time. A fence that was fired during its unfencing, or the reverse, has not begun,
  // and would wait forever for an outcome of its own.
  auto verdict = Verdict::foreign;
  for (auto it = flights_.begin(); it != flights_.end();) {
    const auto flight = it++;
    const ActionRef& action = flight->second.firing.action;
    if (!scheduler::uses_fence_device(action->task) || action.node() != node) continue;
    const auto own = finish(flight, success && lets_in(action) == on);
    if (own == Verdict::failed || verdict == Verdict::foreign) verdict = own;
  }
  return verdict;
}

std::vector<Firing> Engine::on_node_lost(const std::string& node) {
  std::vector<Firing> lost;
  for (auto it = flights_.begin(); it != flights_.end();) {
    const auto next = std::next(it);
    if (it->second.firing.action.node() == node && !scheduler::uses_fence_device(it->second.firing.action->task)) {
      lost.push_back(it->second.firing);
      finish(it, false);
    }
    it = next;
  }
  return lost;
}

std::vector<Firing> Engine::expire(Instant now, const std::function<Instant(const ActionRef&)>& busy_until) {
  std::vector<Firing> late;
  if (next_deadline().value_or(Instant::max()) > now) return late;
  for (auto it = flights_.begin(); it != flights_.end();) {
    const auto next = std::next(it);
    auto& deadline = it->second.deadline;
    if (deadline <= now && busy_until) {
      deadlines_.erase(deadlines_.find(deadline));
      deadline = std::max<Instant>(deadline, busy_until(it->second.firing.action) + limits_.cluster_delay);
      deadlines_.insert(deadline);
    }
    if (deadline <= now) {
      late.push_back(it->second.firing);
      finish(it, false);
    }
    it = next;
  }
  return late;
}

State Engine::state() const {
  if (!flights_.empty() || std::any_of(tail_.begin(), tail_.end(), is_ready)) return State::running;
  if (!ready_.empty() || !passable_.empty()) return State::running;
  return unfinished_ > 0 ? State::stuck : State::idle;
}

std::optional<Instant> Engine::next_deadline() const {
  return deadlines_.empty() || *deadlines_.begin() == Instant::max() ? std::nullopt : std::optional(*deadlines_.begin());
}

std::vector<Firing> Engine::in_flight() const {
  std::vector<Firing> all;
  for (const auto& [serial, flight] : flights_) all.push_back(flight.firing);
  return all;
}

std::vector<Firing> Engine::recurring_in_flight(const std::string& resource, const std::string& node) const {
  std::vector<Firing> found;
  for (const auto serial : flights_of(resource))
    if (const auto& firing = flights_.at(serial).firing; firing.action->interval.count() > 0 && firing.action.node() == node)
      found.push_back(firing);
  return found;
}

std::vector<UserMessage> Engine::waiting() const {
  std::vector<UserMessage> all;
  const auto add = [&all](const ActionRef& action) {
    all.push_back(action.resource().name.empty() ? msg::planner::node_action(action.operation(), action.node())
                                                 : msg::planner::resource_action_on_node(
                                                       action.operation(), action.resource().name, action.node()));
  };
  for (const auto& [serial, flight] : flights_) add(flight.firing.action);
  for (const Step& step : steps_)
    if (step.progress == Progress::waiting && !is_pseudo(step.action)) add(step.action);
  return all;
}

}  // namespace relevo::transition
