// Tests for the scheduler's dependency solver, settle(). They use abstract states and rules instead of a CIB.
#include <catch2/catch.hpp>

#include "resmgr/scheduler/rules.hpp"

using namespace relevo::scheduler;

namespace {

/// Builds the input of settle(). `lean(a, b)` makes b depend on a, like a mandatory symmetrical order constraint.
struct Small {
  Rules rules;

  StateIndex add(bool now, bool later) {
    State state;
    state.now = now;
    state.later = later;
    return rules.states.add(state);
  }
  void lean(StateIndex first, StateIndex then) {
    rules.rules.push_back({RuleKind::needs, {first, Turn::begins}, {then, Turn::begins}});
    rules.rules.push_back({RuleKind::entails, {first, Turn::ends}, {then, Turn::ends}});
    rules.rules.push_back({RuleKind::entails, {first, Turn::begins}, {then, Turn::ends}});
  }
  StateIndex many(std::vector<StateIndex> members, std::uint32_t enough) {
    State state;
    state.members = std::move(members);
    state.enough = enough;
    return rules.states.add(state);
  }
};

}  // namespace

TEST_CASE("settle: what runs and shall run is left alone") {
  Small s;
  const auto a = s.add(true, true);
  const Course course = settle(s.rules)[a];
  CHECK(course.holds);
  CHECK_FALSE((course.ends || course.begins));
}

TEST_CASE("settle: a restart spreads to what needs it, and not back") {
  Small s;
  const auto a = s.add(true, true), b = s.add(true, true), c = s.add(true, true);
  s.lean(a, b);
  s.lean(b, c);
  s.rules.states[b].renewal = Renewal::needed;
  const auto courses = settle(s.rules);
  CHECK_FALSE(courses[a].ends);
  CHECK((courses[b].ends && courses[b].begins));
  CHECK((courses[c].ends && courses[c].begins));
}

TEST_CASE("settle: what needs something that cannot begin ends, and does not begin") {
  Small s;
  const auto a = s.add(false, true), running = s.add(true, true), stopped = s.add(false, true);
  s.rules.states[a].barred = true;
  s.lean(a, running);
  s.lean(a, stopped);
  const auto courses = settle(s.rules);
  CHECK(courses[a].lacking);
  CHECK((courses[running].ends && !courses[running].begins));
  CHECK_FALSE(courses[stopped].begins);
}

TEST_CASE("settle: what cannot end holds everything that it needs") {
  Small s;
  const auto a = s.add(true, true), b = s.add(true, true), c = s.add(true, true);
  s.lean(a, b);
  s.lean(b, c);
  s.rules.states[a].renewal = Renewal::wished;
  s.rules.states[b].fixed = true;
  const auto courses = settle(s.rules);
  CHECK(courses[a].stuck);
  CHECK_FALSE((courses[a].ends || courses[c].ends));
}

TEST_CASE("settle: nothing ends for a beginning that is known to be impossible") {
  Small s;
  const auto a = s.add(true, true);
  s.rules.states[a].renewal = Renewal::wished;
  s.rules.states[a].barred = true;
  CHECK_FALSE(settle(s.rules)[a].ends);
  s.rules.states[a].renewal = Renewal::needed;
  CHECK(settle(s.rules)[a].ends);
}

TEST_CASE("settle: a state of several holds while enough of them do") {
  Small s;
  const auto one = s.add(true, false), two = s.add(true, true), user = s.add(true, true);
  s.lean(s.many({one, two}, 1), user);
  CHECK_FALSE(settle(s.rules)[user].ends);
  s.rules.states[two].later = false;
  CHECK(settle(s.rules)[user].ends);
}

TEST_CASE("settle: a live move disturbs nobody, and ends as a restart when what it needs ends") {
  Small s;
  const auto disk = s.add(true, true), machine = s.add(true, true), user = s.add(true, true);
  s.lean(disk, machine);
  s.lean(machine, user);
  s.rules.states[machine].renewal = Renewal::wished;
  s.rules.states[machine].live = true;
  CHECK(settle(s.rules)[machine].moves);
  CHECK_FALSE(settle(s.rules)[user].ends);
  s.rules.states[disk].renewal = Renewal::needed;
  CHECK((settle(s.rules)[machine].ends && settle(s.rules)[machine].begins));
  CHECK(settle(s.rules)[user].ends);
}
