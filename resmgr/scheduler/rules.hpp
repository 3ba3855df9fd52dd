// What follows from what. A state (a copy runs, a copy is promoted) holds now and shall hold later or not; it can begin
// and it can end. Rules tie these events together, and settle() carries "must" and "cannot" along them until nothing
// changes. Nothing here knows a resource, a node or a constraint.
#pragma once

#include <cstdint>
#include <vector>

#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/table.hpp"

namespace relevo::scheduler {

using StateIndex = StrongId<struct StateIndexTag, std::uint32_t>;

/// A state that holds and shall hold may have to end and begin again all the same.
enum class Renewal : std::uint8_t {
  none,
  wished,  ///< only if it can begin again: a better place, other parameters
  needed,  ///< in any case: it failed, or its place is lost
};

struct State {
  bool now = false;        ///< holds
  bool later = false;      ///< shall hold
  bool fixed = false;      ///< cannot end
  bool barred = false;     ///< cannot begin
  bool again = false;      ///< begins once more without an end: nobody knows whether the last attempt has worked
  bool live = false;       ///< can go to its new place without an end
  bool broken = false;     ///< holds in name only: nothing that needs it may begin, or go on
  bool disturbed = false;  ///< holds throughout, but what needs it restarts as if it had ended and begun again
  Renewal renewal = Renewal::none;
  Because because;                   ///< of its renewal, or of the missing wish
  std::uint32_t subject = no_entry;  ///< who is named when others follow from it: a place in Plan::resources
  Task task = Task::start;           ///< how its beginning is called then
  /// A state of several: it holds while at least so many members hold. 0 = a state of its own.
  std::uint32_t enough = 0;
  std::vector<StateIndex> members;
};

enum class Turn : std::uint8_t { begins, ends };

struct Moment {
  StateIndex state;
  Turn turn = Turn::begins;
  constexpr bool operator==(const Moment&) const = default;
};

enum class RuleKind : std::uint8_t {
  before,  ///< if both happen, `first` comes first
  /// `then` cannot happen unless the state of `first` holds in the end; implies `before`. With an end as `first` it is
  /// a need without an order: what holds already ends too when that state cannot hold, and nothing waits.
  needs,
  entails,  ///< because `first` happens, `then` must. No order is meant
};

struct Rule {
  RuleKind kind = RuleKind::before;
  Moment first, then;
  bool weak = false;  ///< dropped before others when orders make a loop
};

struct Rules {
  Table<StateIndex, State> states;
  std::vector<Rule> rules;
};

/// What becomes of a state.
struct Course {
  bool ends = false, begins = false;
  bool holds = false;      ///< in the end
  bool moves = false;      ///< goes to its new place alive
  bool stuck = false;      ///< should end, and cannot
  bool lacking = false;    ///< should begin, and cannot
  bool disturbed = false;  ///< see State::disturbed
  Because because;         ///< of the end, or of what it lacks
};

[[nodiscard]] Table<StateIndex, Course> settle(const Rules& rules);

}  // namespace relevo::scheduler
