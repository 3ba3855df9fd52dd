// Tests for the scheduler's dependency solver, evaluate_rules(). They use abstract states and rules instead of a CIB.
#include <catch2/catch.hpp>

#include "resmgr/scheduler/actions/rules.hpp"

using namespace relevo::scheduler;

namespace {

/// Builds the input of evaluate_rules(). `lean(a, b)` makes b depend on a, like a mandatory symmetrical order
/// constraint.
struct Small {
  Rules rules;

  StateIndex add(bool now, bool later) {
    State state;
    state.now = now;
    state.later = later;
    return rules.states.add(state);
  }
  void lean(StateIndex first, StateIndex then) {
    rules.rules.push_back({RuleKind::needs, {first, Edge::begins}, {then, Edge::begins}});
    rules.rules.push_back({RuleKind::forces_end, {first, Edge::ends}, {then, Edge::ends}});
    rules.rules.push_back({RuleKind::forces_end, {first, Edge::begins}, {then, Edge::ends}});
  }
  StateIndex many(std::vector<StateIndex> members, std::uint32_t enough) {
    State state;
    state.members = std::move(members);
    state.min_members = enough;
    return rules.states.add(state);
  }
};

}  // namespace

TEST_CASE("evaluate_rules: a state that holds and should continue to hold is unchanged") {
  Small s;
  const auto a = s.add(true, true);
  const StateChange course = evaluate_rules(s.rules)[a];
  CHECK(course.holds);
  CHECK_FALSE((course.ends || course.begins));
}

TEST_CASE("evaluate_rules: a restart propagates to dependents but not to dependencies") {
  Small s;
  const auto a = s.add(true, true), b = s.add(true, true), c = s.add(true, true);
  s.lean(a, b);
  s.lean(b, c);
  s.rules.states[b].restart = RestartNeed::required;
  const auto courses = evaluate_rules(s.rules);
  CHECK_FALSE(courses[a].ends);
  CHECK((courses[b].ends && courses[b].begins));
  CHECK((courses[c].ends && courses[c].begins));
}

TEST_CASE(
    "evaluate_rules: if a state cannot begin, its active dependents end and its inactive dependents do not begin") {
  Small s;
  const auto a = s.add(false, true), running = s.add(true, true), stopped = s.add(false, true);
  s.rules.states[a].cannot_begin = true;
  s.lean(a, running);
  s.lean(a, stopped);
  const auto courses = evaluate_rules(s.rules);
  CHECK(courses[a].begin_blocked);
  CHECK((courses[running].ends && !courses[running].begins));
  CHECK_FALSE(courses[stopped].begins);
}

TEST_CASE("evaluate_rules: a state that cannot end blocks the restart of its dependency") {
  Small s;
  const auto a = s.add(true, true), b = s.add(true, true), c = s.add(true, true);
  s.lean(a, b);
  s.lean(b, c);
  s.rules.states[a].restart = RestartNeed::optional;
  s.rules.states[b].cannot_end = true;
  const auto courses = evaluate_rules(s.rules);
  CHECK(courses[a].end_blocked);
  CHECK_FALSE((courses[a].ends || courses[c].ends));
}

TEST_CASE("evaluate_rules: a state that cannot begin ends for a required restart but not for an optional one") {
  Small s;
  const auto a = s.add(true, true);
  s.rules.states[a].restart = RestartNeed::optional;
  s.rules.states[a].cannot_begin = true;
  CHECK_FALSE(evaluate_rules(s.rules)[a].ends);
  s.rules.states[a].restart = RestartNeed::required;
  CHECK(evaluate_rules(s.rules)[a].ends);
}

TEST_CASE("evaluate_rules: a compound state holds while at least min_members of its members hold") {
  Small s;
  const auto one = s.add(true, false), two = s.add(true, true), user = s.add(true, true);
  s.lean(s.many({one, two}, 1), user);
  CHECK_FALSE(evaluate_rules(s.rules)[user].ends);
  s.rules.states[two].later = false;
  CHECK(evaluate_rules(s.rules)[user].ends);
}

TEST_CASE(
    "evaluate_rules: a live migration does not affect dependents, and becomes a restart if a dependency restarts") {
  Small s;
  const auto disk = s.add(true, true), machine = s.add(true, true), user = s.add(true, true);
  s.lean(disk, machine);
  s.lean(machine, user);
  s.rules.states[machine].restart = RestartNeed::optional;
  s.rules.states[machine].can_migrate = true;
  CHECK(evaluate_rules(s.rules)[machine].migrates);
  CHECK_FALSE(evaluate_rules(s.rules)[user].ends);
  s.rules.states[disk].restart = RestartNeed::required;
  CHECK((evaluate_rules(s.rules)[machine].ends && evaluate_rules(s.rules)[machine].begins));
  CHECK(evaluate_rules(s.rules)[user].ends);
}
