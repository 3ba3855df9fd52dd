// Evaluates the rules with a worklist. Marks are only set and never cleared, so the evaluation terminates, and each
// mark is propagated only once.
#include <algorithm>
#include <deque>

#include "resmgr/scheduler/rules.hpp"

namespace relevo::scheduler {
namespace {

/// One evaluation of the rules. run() lists the phases.
class Settling {
 public:
  explicit Settling(const Rules& rules);
  Table<StateIndex, Course> run();

 private:
  /// The effects that the rules have had on one state so far.
  struct Mark {
    bool fixed = false, barred = false;  ///< As in State. `fixed` also spreads along the rules.
    bool lacks = false;                  ///< A state that it needs does not hold after the plan.
    bool pulled = false;                 ///< It must end because another state ends or does not hold.
    bool renewed = false;                ///< It must restart because a state that it needs begins.
    bool queued = false;
    Because because;  ///< The reason for the first mark.
  };

  void carry_fixed();
  void finish();
  void push(StateIndex state);
  void consider(StateIndex index);
  [[nodiscard]] Course course_of(StateIndex index) const;
  [[nodiscard]] Course course_of_many(const State& state) const;
  void tell(StateIndex index);
  /// Returns true if the state really begins. Repeating a pending operation does not count, so it restarts no
  /// dependent.
  [[nodiscard]] bool comes_up(StateIndex index) const {
    return courses_[index].begins && (courses_[index].ends || !rules_.states[index].again);
  }
  void mark(StateIndex index, bool Mark::* flag, Because because);
  [[nodiscard]] Because because_of(StateIndex index, Why why) const {
    return {why, rules_.states[index].task, rules_.states[index].subject, no_entry};
  }

  /// One list per state, stored in a single array. The list of state i is items[starts[i]] to items[starts[i + 1] - 1].
  struct Lists {
    std::vector<std::uint32_t> starts, items;
    template <class Visit>
    void each(StateIndex of, Visit visit) const {
      for (std::uint32_t i = starts[of.value]; i < starts[of.value + 1]; ++i) visit(items[i]);
    }
  };
  template <class Items, class Key, class Value>
  Lists list(const Items& items, Key key, Value value) const;

  const Rules& rules_;
  Lists outgoing_;  ///< By state: the rules in which it is `first`.
  Lists wholes_;    ///< By state: the compound states that it is a member of.
  Table<StateIndex, Mark> marks_;
  Table<StateIndex, Course> courses_;
  std::vector<bool> dropped_;  ///< Optional renewals that are dropped because the state could not begin again.
  std::deque<StateIndex> queue_;
  bool looking_ahead_ = true;  ///< True in the first pass, which finds only the states that cannot hold.
};

struct Membership {
  StateIndex member, whole;
};

/// Groups the values of the items by state, with a counting sort.
template <class Items, class Key, class Value>
Settling::Lists Settling::list(const Items& items, Key key, Value value) const {
  Lists lists;
  lists.starts.assign(rules_.states.size() + 1, 0);
  for (const auto& item : items) ++lists.starts[key(item).value + 1];
  for (std::size_t i = 1; i < lists.starts.size(); ++i) lists.starts[i] += lists.starts[i - 1];
  lists.items.resize(items.size());
  std::vector<std::uint32_t> next(lists.starts.begin(), lists.starts.end() - 1);
  for (const auto& item : items) lists.items[next[key(item).value]++] = value(item);
  return lists;
}

Settling::Settling(const Rules& rules)
    : rules_(rules), marks_(rules.states.size()), courses_(rules.states.size()), dropped_(rules.states.size(), false) {
  outgoing_ = list(
      rules.rules, [](const Rule& rule) { return rule.first.state; },
      [&](const Rule& rule) { return static_cast<std::uint32_t>(&rule - rules.rules.data()); });
  std::vector<Membership> memberships;
  for (const StateIndex i : rules.states.indexes())
    for (const StateIndex member : rules.states[i].members) memberships.push_back({member, i});
  wholes_ = list(
      memberships, [](const Membership& m) { return m.member; }, [](const Membership& m) { return m.whole.value; });
}

void Settling::push(StateIndex state) {
  if (std::exchange(marks_[state].queued, true)) return;
  queue_.push_back(state);
}

/// Propagates "cannot end" from dependents to the states that they depend on.
/// For example, a resource cannot stop while an unmanaged resource that is ordered after it is active.
void Settling::carry_fixed() {
  // By state: the rules that would force it to end, and the states that may not end before it does.
  std::vector<std::vector<const Rule*>> pulls(rules_.states.size());
  std::vector<std::vector<StateIndex>> holds(rules_.states.size());
  for (const Rule& rule : rules_.rules) {
    if (rule.kind == RuleKind::entails && rule.then.turn == Turn::ends) pulls[rule.then.state.value].push_back(&rule);
    if (rule.kind == RuleKind::needs && rule.then.turn == Turn::ends)
      holds[rule.first.state.value].push_back(rule.then.state);
  }
  std::vector<StateIndex> todo;
  const auto fix = [&](StateIndex index, Because because) {
    Mark& mark = marks_[index];
    if (mark.fixed) return;
    mark.fixed = true;
    if (because.why != Why::none) mark.because = because;
    todo.push_back(index);
  };
  for (const StateIndex i : rules_.states.indexes()) {
    marks_[i].barred = rules_.states[i].barred;
    if (rules_.states[i].fixed && rules_.states[i].now) fix(i, {});
  }
  while (!todo.empty()) {
    const StateIndex index = todo.back();
    todo.pop_back();
    const Because because = because_of(index, Why::cannot_stop);
    for (const StateIndex other : holds[index.value]) fix(other, because);
    for (const Rule* rule : pulls[index.value]) {
      const State& first = rules_.states[rule->first.state];
      if (rule->first.turn == Turn::ends && (first.now || !first.members.empty())) fix(rule->first.state, because);
    }
    // If a compound state cannot end and has no spare members, none of its members can end.
    const State& state = rules_.states[index];
    std::size_t holding = 0;
    for (const StateIndex member : state.members) holding += rules_.states[member].now ? 1U : 0U;
    if (holding <= state.enough)
      for (const StateIndex member : state.members)
        if (rules_.states[member].now) fix(member, marks_[index].because);
  }
}

/// Computes the result for a simple state from its input and its current marks.
Course Settling::course_of(StateIndex index) const {
  const State& state = rules_.states[index];
  const Mark& mark = marks_[index];
  Course course;
  const bool can_begin = state.later && !mark.barred && !mark.lacks;
  const Renewal renewal =
      dropped_[index.value] || (looking_ahead_ && state.renewal == Renewal::wished) ? Renewal::none : state.renewal;
  // `leaves`: the state must end regardless of any renewal. `alive`: a live migration can replace the end and the
  // beginning. A state that is pulled by another one therefore stops and starts instead of migrating.
  const bool leaves = state.now && (!state.later || mark.pulled);
  const bool alive = state.live && state.now && can_begin && !leaves;
  const bool should_end = leaves || (state.now && !alive && (renewal != Renewal::none || mark.renewed));
  course.stuck = should_end && mark.fixed;
  course.ends = should_end && !mark.fixed;
  course.moves = alive && !mark.fixed && renewal != Renewal::none;
  const bool wants_to_begin = state.later && (!state.now || should_end || state.again);
  course.begins = wants_to_begin && can_begin && !course.stuck;
  course.lacking = wants_to_begin && !course.begins;
  course.holds = (state.now && !course.ends) || course.begins;
  course.disturbed = state.disturbed && !mark.fixed;
  // Report the state's own reason if it would end anyway. If it is blocked, report the reason from the rules.
  const bool own = !state.later || renewal != Renewal::none;
  course.because =
      mark.because.why == Why::none || (own && !course.stuck && !course.lacking) ? state.because : mark.because;
  return course;
}

/// Computes the result for a compound state. It begins if any member begins. It ends if a member ends and too few
/// members hold without interruption.
Course Settling::course_of_many(const State& state) const {
  Course course;
  std::uint32_t stay = 0, hold = 0, undisturbed = 0;
  for (const StateIndex member : state.members) {
    const Course& each = courses_[member];
    course.ends |= each.ends;
    course.begins |= comes_up(member);
    stay += rules_.states[member].now && !each.ends ? 1U : 0U;
    hold += each.holds ? 1U : 0U;
    course.disturbed |= each.disturbed;
    undisturbed += each.holds && !each.disturbed ? 1U : 0U;
  }
  course.disturbed = course.disturbed && undisturbed < state.enough;
  course.ends = course.ends && stay < state.enough;
  course.holds = hold >= state.enough;
  return course;
}

/// Sets one flag of a state and queues the state, unless the flag is already set.
void Settling::mark(StateIndex index, bool Mark::* flag, Because because) {
  Mark& mark = marks_[index];
  if (std::exchange(mark.*flag, true)) return;
  if (mark.because.why == Why::none) mark.because = because;
  push(index);
}

/// Propagates the result of a state along the rules in which it is `first`.
void Settling::tell(StateIndex index) {
  const Course& course = courses_[index];
  outgoing_.each(index, [&](std::uint32_t at) {
    const Rule& rule = rules_.rules[at];
    const StateIndex then = rule.then.state;
    // `together` identifies a mandatory colocation. A broken primary still satisfies one.
    const bool together = rule.kind == RuleKind::needs && rule.first.turn == Turn::ends;
    const bool is_missing = !course.holds || (rules_.states[index].broken && !together && !marks_[then].fixed);
    // A state that has lost its own prerequisite but cannot end keeps its active dependents. No new dependent begins.
    const bool is_stale = course.stuck && marks_[index].lacks;
    if (rule.kind == RuleKind::needs && rule.then.turn == Turn::begins && (is_missing || is_stale)) {
      mark(then, &Mark::lacks, because_of(index, together ? Why::together_with : Why::needs_missing));
      if (together) mark(then, &Mark::pulled, because_of(index, Why::together_with));
    }
    if (rule.kind != RuleKind::entails) return;
    if (rule.first.turn == Turn::ends && is_missing) mark(then, &Mark::pulled, because_of(index, Why::needs_missing));
    if (looking_ahead_) return;
    // A dependent that has an unexpected instance of its own was served on both nodes, so it keeps running. So does
    // the promoted role of the expected instance.
    const State& dependent = rules_.states[then];
    const bool disturbs = course.disturbed && !dependent.disturbed && dependent.subject != rules_.states[index].subject;
    if (rule.first.turn == Turn::ends && (course.ends || disturbs))
      mark(then, &Mark::pulled, because_of(index, Why::needs_restart));
    if (rule.first.turn == Turn::begins && comes_up(index))
      mark(then, &Mark::renewed, because_of(index, Why::needs_restart));
  });
}

/// Recomputes the result for a state, and propagates it if it has changed.
void Settling::consider(StateIndex index) {
  const State& state = rules_.states[index];
  const Course course = state.enough > 0 ? course_of_many(state) : course_of(index);
  Course& before = courses_[index];
  const bool changed = course.ends != before.ends || course.begins != before.begins || course.holds != before.holds ||
                       course.stuck != before.stuck || course.disturbed != before.disturbed;
  before = course;
  if (!changed) return;
  tell(index);
  wholes_.each(index, [&](std::uint32_t whole) { push(StateIndex(whole)); });
}

/// Processes all states until no result changes.
void Settling::finish() {
  for (const StateIndex i : rules_.states.indexes()) push(i);
  while (!queue_.empty()) {
    const StateIndex index = queue_.front();
    queue_.pop_front();
    marks_[index].queued = false;
    consider(index);
  }
}

Table<StateIndex, Course> Settling::run() {
  // Phase 1: find the states that cannot end.
  carry_fixed();
  // Phase 2: find the states that cannot hold. Each is assumed to hold until a rule shows otherwise, so that a cycle of
  // dependencies does not block itself.
  for (Course& course : courses_) course.holds = true;
  finish();
  // Phase 3: drop each optional restart or move whose resource could not start again.
  for (const StateIndex i : rules_.states.indexes()) {
    const State& state = rules_.states[i];
    dropped_[i.value] = state.renewal == Renewal::wished && (marks_[i].barred || marks_[i].lacks);
  }
  // Phase 4: propagate the stops and restarts.
  looking_ahead_ = false;
  for (const StateIndex i : rules_.states.indexes()) tell(i);
  finish();
  // A compound state that cannot end can still lose too many members, because each looked spare. It is reported as
  // stuck, and limits.cpp decides which members stay.
  for (const StateIndex i : rules_.states.indexes())
    if (rules_.states[i].enough > 0) courses_[i].stuck = marks_[i].fixed && courses_[i].ends;
  return std::move(courses_);
}

}  // namespace

Table<StateIndex, Course> settle(const Rules& rules) { return Settling(rules).run(); }

}  // namespace relevo::scheduler
