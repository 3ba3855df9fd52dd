// Evaluates the rules with a worklist. Marks are only set and never cleared, so the evaluation terminates, and each
// mark is propagated only once.
#include <algorithm>
#include <deque>

#include "resmgr/scheduler/actions/rules.hpp"

namespace relevo::scheduler {
namespace {

/// One evaluation of the rules. run() lists the phases.
class RuleEvaluator {
 public:
  explicit RuleEvaluator(const Rules& rules);
  Table<StateIndex, StateChange> run();

 private:
  /// The effects that the rules have had on one state so far.
  struct Mark {
    bool cannot_end = false, cannot_begin = false;  ///< As in State. `cannot_end` also spreads along the rules.
    bool unsatisfied = false;                       ///< A state that it needs does not hold after the plan.
    bool must_end = false;                          ///< It must end because another state ends or does not hold.
    bool must_restart = false;                      ///< It must restart because a state that it needs begins.
    bool queued = false;
    Because because;  ///< The reason for the first mark.
  };

  void propagate_cannot_end();
  void run_worklist();
  void push(StateIndex state);
  void update(StateIndex index);
  [[nodiscard]] StateChange simple_change(StateIndex index) const;
  [[nodiscard]] StateChange compound_change(const State& state) const;
  void propagate(StateIndex index);
  /// Returns true if the state really begins. Repeating a pending operation does not count, so it restarts no
  /// dependent.
  [[nodiscard]] bool really_begins(StateIndex index) const {
    return changes_[index].begins && (changes_[index].ends || !rules_.states[index].repeat);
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
  Lists outgoing_;   ///< By state: the rules in which it is `first`.
  Lists compounds_;  ///< By state: the compound states that it is a member of.
  Table<StateIndex, Mark> marks_;
  Table<StateIndex, StateChange> changes_;
  std::vector<bool> dropped_;  ///< Optional renewals that are dropped because the state could not begin again.
  std::deque<StateIndex> queue_;
  bool first_pass_ = true;  ///< True in the first pass, which finds only the states that cannot hold.
};

struct Membership {
  StateIndex member, compound;
};

/// Groups the values of the items by state, with a counting sort.
template <class Items, class Key, class Value>
RuleEvaluator::Lists RuleEvaluator::list(const Items& items, Key key, Value value) const {
  Lists lists;
  lists.starts.assign(rules_.states.size() + 1, 0);
  for (const auto& item : items) ++lists.starts[key(item).value + 1];
  for (std::size_t i = 1; i < lists.starts.size(); ++i) lists.starts[i] += lists.starts[i - 1];
  lists.items.resize(items.size());
  std::vector<std::uint32_t> next(lists.starts.begin(), lists.starts.end() - 1);
  for (const auto& item : items) lists.items[next[key(item).value]++] = value(item);
  return lists;
}

RuleEvaluator::RuleEvaluator(const Rules& rules)
    : rules_(rules), marks_(rules.states.size()), changes_(rules.states.size()), dropped_(rules.states.size(), false) {
  outgoing_ = list(
      rules.rules, [](const Rule& rule) { return rule.first.state; },
      [&](const Rule& rule) { return static_cast<std::uint32_t>(&rule - rules.rules.data()); });
  std::vector<Membership> memberships;
  for (const StateIndex i : rules.states.indexes())
    for (const StateIndex member : rules.states[i].members) memberships.push_back({member, i});
  compounds_ = list(
      memberships, [](const Membership& m) { return m.member; }, [](const Membership& m) { return m.compound.value; });
}

void RuleEvaluator::push(StateIndex state) {
  if (std::exchange(marks_[state].queued, true)) return;
  queue_.push_back(state);
}

/// Propagates "cannot end" from dependents to the states that they depend on.
/// For example, a resource cannot stop while an unmanaged resource that is ordered after it is active.
void RuleEvaluator::propagate_cannot_end() {
  // By state: the rules that would force it to end, and the states that may not end before it does.
  std::vector<std::vector<const Rule*>> forcing_rules(rules_.states.size());
  std::vector<std::vector<StateIndex>> ends_after(rules_.states.size());
  for (const Rule& rule : rules_.rules) {
    if (rule.kind == RuleKind::forces_end && rule.then.edge == Edge::ends)
      forcing_rules[rule.then.state.value].push_back(&rule);
    if (rule.kind == RuleKind::needs && rule.then.edge == Edge::ends)
      ends_after[rule.first.state.value].push_back(rule.then.state);
  }
  std::vector<StateIndex> todo;
  const auto mark_cannot_end = [&](StateIndex index, Because because) {
    Mark& mark = marks_[index];
    if (mark.cannot_end) return;
    mark.cannot_end = true;
    if (because.why != Why::none) mark.because = because;
    todo.push_back(index);
  };
  for (const StateIndex i : rules_.states.indexes()) {
    marks_[i].cannot_begin = rules_.states[i].cannot_begin;
    if (rules_.states[i].cannot_end && rules_.states[i].now) mark_cannot_end(i, {});
  }
  while (!todo.empty()) {
    const StateIndex index = todo.back();
    todo.pop_back();
    const Because because = because_of(index, Why::cannot_stop);
    for (const StateIndex other : ends_after[index.value]) mark_cannot_end(other, because);
    for (const Rule* rule : forcing_rules[index.value]) {
      const State& first = rules_.states[rule->first.state];
      if (rule->first.edge == Edge::ends && (first.now || !first.members.empty()))
        mark_cannot_end(rule->first.state, because);
    }
    // If a compound state cannot end and has no spare members, none of its members can end.
    const State& state = rules_.states[index];
    std::size_t holding = 0;
    for (const StateIndex member : state.members) holding += rules_.states[member].now ? 1U : 0U;
    if (holding <= state.min_members)
      for (const StateIndex member : state.members)
        if (rules_.states[member].now) mark_cannot_end(member, marks_[index].because);
  }
}

/// Computes the result for a simple state from its input and its current marks.
StateChange RuleEvaluator::simple_change(StateIndex index) const {
  const State& state = rules_.states[index];
  const Mark& mark = marks_[index];
  StateChange change;
  const bool can_begin = state.later && !mark.cannot_begin && !mark.unsatisfied;
  const RestartNeed restart = dropped_[index.value] || (first_pass_ && state.restart == RestartNeed::optional)
                                  ? RestartNeed::none
                                  : state.restart;
  // `must_end`: the state must end regardless of any renewal. `can_migrate`: a live migration can replace the end and
  // the beginning. A state that is pulled by another one therefore stops and starts instead of migrating.
  const bool must_end = state.now && (!state.later || mark.must_end);
  const bool can_migrate = state.can_migrate && state.now && can_begin && !must_end;
  const bool should_end =
      must_end || (state.now && !can_migrate && (restart != RestartNeed::none || mark.must_restart));
  change.end_blocked = should_end && mark.cannot_end;
  change.ends = should_end && !mark.cannot_end;
  change.migrates = can_migrate && !mark.cannot_end && restart != RestartNeed::none;
  const bool wants_to_begin = state.later && (!state.now || should_end || state.repeat);
  change.begins = wants_to_begin && can_begin && !change.end_blocked;
  change.begin_blocked = wants_to_begin && !change.begins;
  change.holds = (state.now && !change.ends) || change.begins;
  change.restarts_dependents = state.restarts_dependents && !mark.cannot_end;
  // Report the state's own reason if it would end anyway. If it is blocked, report the reason from the rules.
  const bool own = !state.later || restart != RestartNeed::none;
  change.because = mark.because.why == Why::none || (own && !change.end_blocked && !change.begin_blocked)
                       ? state.because
                       : mark.because;
  return change;
}

/// Computes the result for a compound state. It begins if any member begins. It ends if a member ends and too few
/// members hold without interruption.
StateChange RuleEvaluator::compound_change(const State& state) const {
  StateChange change;
  std::uint32_t staying = 0, holding = 0, undisturbed = 0;
  for (const StateIndex member : state.members) {
    const StateChange& each = changes_[member];
    change.ends |= each.ends;
    change.begins |= really_begins(member);
    staying += rules_.states[member].now && !each.ends ? 1U : 0U;
    holding += each.holds ? 1U : 0U;
    change.restarts_dependents |= each.restarts_dependents;
    undisturbed += each.holds && !each.restarts_dependents ? 1U : 0U;
  }
  change.restarts_dependents = change.restarts_dependents && undisturbed < state.min_members;
  change.ends = change.ends && staying < state.min_members;
  change.holds = holding >= state.min_members;
  return change;
}

/// Sets one flag of a state and queues the state, unless the flag is already set.
void RuleEvaluator::mark(StateIndex index, bool Mark::* flag, Because because) {
  Mark& mark = marks_[index];
  if (std::exchange(mark.*flag, true)) return;
  if (mark.because.why == Why::none) mark.because = because;
  push(index);
}

/// Propagates the result of a state along the rules in which it is `first`.
void RuleEvaluator::propagate(StateIndex index) {
  const StateChange& change = changes_[index];
  outgoing_.each(index, [&](std::uint32_t at) {
    const Rule& rule = rules_.rules[at];
    const StateIndex then = rule.then.state;
    // `is_colocation` identifies a mandatory colocation. A broken primary still satisfies one.
    const bool is_colocation = rule.kind == RuleKind::needs && rule.first.edge == Edge::ends;
    const bool is_missing =
        !change.holds || (rules_.states[index].broken && !is_colocation && !marks_[then].cannot_end);
    // A state that has lost its own prerequisite but cannot end keeps its active dependents. No new dependent begins.
    const bool is_stale = change.end_blocked && marks_[index].unsatisfied;
    if (rule.kind == RuleKind::needs && rule.then.edge == Edge::begins && (is_missing || is_stale)) {
      mark(then, &Mark::unsatisfied, because_of(index, is_colocation ? Why::together_with : Why::needs_missing));
      if (is_colocation) mark(then, &Mark::must_end, because_of(index, Why::together_with));
    }
    if (rule.kind != RuleKind::forces_end) return;
    if (rule.first.edge == Edge::ends && is_missing) mark(then, &Mark::must_end, because_of(index, Why::needs_missing));
    if (first_pass_) return;
    // A dependent that has an unexpected instance of its own was served on both nodes, so it keeps running. So does
    // the promoted role of the expected instance.
    const State& dependent = rules_.states[then];
    const bool forces_restart = change.restarts_dependents && !dependent.restarts_dependents &&
                                dependent.subject != rules_.states[index].subject;
    if (rule.first.edge == Edge::ends && (change.ends || forces_restart))
      mark(then, &Mark::must_end, because_of(index, Why::needs_restart));
    if (rule.first.edge == Edge::begins && really_begins(index))
      mark(then, &Mark::must_restart, because_of(index, Why::needs_restart));
  });
}

/// Recomputes the result for a state, and propagates it if it has changed.
void RuleEvaluator::update(StateIndex index) {
  const State& state = rules_.states[index];
  const StateChange change = state.min_members > 0 ? compound_change(state) : simple_change(index);
  StateChange& before = changes_[index];
  const bool changed = change.ends != before.ends || change.begins != before.begins || change.holds != before.holds ||
                       change.end_blocked != before.end_blocked ||
                       change.restarts_dependents != before.restarts_dependents;
  before = change;
  if (!changed) return;
  propagate(index);
  compounds_.each(index, [&](std::uint32_t compound) { push(StateIndex(compound)); });
}

/// Processes all states until no result changes.
void RuleEvaluator::run_worklist() {
  for (const StateIndex i : rules_.states.indexes()) push(i);
  while (!queue_.empty()) {
    const StateIndex index = queue_.front();
    queue_.pop_front();
    marks_[index].queued = false;
    update(index);
  }
}

Table<StateIndex, StateChange> RuleEvaluator::run() {
  // Phase 1: find the states that cannot end.
  propagate_cannot_end();
  // Phase 2: find the states that cannot hold. Each is assumed to hold until a rule shows otherwise, so that a cycle of
  // dependencies does not block itself.
  for (StateChange& change : changes_) change.holds = true;
  run_worklist();
  // Phase 3: drop each optional restart or move whose resource could not start again.
  for (const StateIndex i : rules_.states.indexes()) {
    const State& state = rules_.states[i];
    dropped_[i.value] = state.restart == RestartNeed::optional && (marks_[i].cannot_begin || marks_[i].unsatisfied);
  }
  // Phase 4: propagate the stops and restarts.
  first_pass_ = false;
  for (const StateIndex i : rules_.states.indexes()) propagate(i);
  run_worklist();
  // A compound state that cannot end can still lose too many members, because each looked spare. It is reported as
  // stuck, and limits.cpp decides which members stay.
  for (const StateIndex i : rules_.states.indexes())
    if (rules_.states[i].min_members > 0) changes_[i].end_blocked = marks_[i].cannot_end && changes_[i].ends;
  return std::move(changes_);
}

}  // namespace

Table<StateIndex, StateChange> evaluate_rules(const Rules& rules) { return RuleEvaluator(rules).run(); }

}  // namespace relevo::scheduler
