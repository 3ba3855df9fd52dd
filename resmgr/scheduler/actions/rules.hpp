// The dependency model of the scheduler. A state, such as "this instance runs" or "this instance is promoted", can
// begin and end. Rules connect these events, and evaluate_rules() propagates which of them must happen and which
// cannot. The model knows nothing about resources, nodes or constraints.
#pragma once

#include <cstdint>
#include <vector>

#include "resmgr/scheduler/input/table.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

using StateIndex = StrongId<struct StateIndexTag, std::uint32_t>;

/// Whether a state that holds both now and later must end and begin again, as in a restart or a move.
enum class RestartNeed : std::uint8_t {
  none,
  optional,  ///< Only if it can begin again. The causes are a preferred node and changed parameters.
  required,  ///< Even if it cannot begin again. The causes include a failure and the loss of the node.
};

/// The input for one state. A running state begins with a start and ends with a stop. A promoted state begins with a
/// promote and ends with a demote. Fencing ends both.
struct State {
  bool now = false;           ///< The state holds now.
  bool later = false;         ///< The state should hold after the plan.
  bool cannot_end = false;    ///< The state cannot end.
  bool cannot_begin = false;  ///< The state cannot begin.
  bool repeat = false;        ///< It begins again without ending, because the result of the last attempt is unknown.
  bool can_migrate = false;   ///< It can move without ending, by live migration.
  bool broken = false;  ///< It holds but does not satisfy dependencies, like a resource that failed and is blocked.
  bool restarts_dependents =
      false;  ///< It holds throughout, but its dependents restart as if it had ended and begun again.
  RestartNeed restart = RestartNeed::none;
  Because because;                   ///< The reason for the renewal, or why it should not hold or cannot begin.
  std::uint32_t subject = no_entry;  ///< The index in Plan::resources that the reasons of dependents name.
  Task task = Task::start;           ///< The action that those reasons name.
  /// A compound state holds while at least this many of its members hold. 0 for a simple state.
  std::uint32_t min_members = 0;
  std::vector<StateIndex> members;
};

/// One of the two events of a state.
enum class Edge : std::uint8_t { begins, ends };

/// The beginning or the end of one state.
struct StateEvent {
  StateIndex state;
  Edge edge = Edge::begins;
  constexpr bool operator==(const StateEvent&) const = default;
};

enum class RuleKind : std::uint8_t {
  before,  ///< If both events happen, `first` precedes `then`.
  /// `then` cannot begin unless the state of `first` holds after the plan. The meaning depends on the events:
  ///
  /// - Both begin: this is a mandatory order, and implies `before`.
  /// - `first` ends and `then` begins: this is a mandatory colocation. It implies no order. `then` also ends if `first`
  ///   cannot hold.
  /// - Both end: `then` cannot end while `first` cannot end. It implies no order.
  needs,
  forces_end,  ///< If `first` happens, the state of `then` must end. This implies no order.
};

/// A relation between two events.
struct Rule {
  RuleKind kind = RuleKind::before;
  StateEvent first, then;
  bool weak = false;  ///< The order is dropped before mandatory ones if orders form a cycle.
};

/// The input of evaluate_rules().
struct Rules {
  Table<StateIndex, State> states;
  std::vector<Rule> rules;
};

/// The result for one state: what happens to it in this plan.
struct StateChange {
  bool ends = false, begins = false;
  bool holds = false;                ///< It holds after the plan.
  bool migrates = false;             ///< It moves by live migration, and neither ends nor begins.
  bool end_blocked = false;          ///< It should end but cannot.
  bool begin_blocked = false;        ///< It should begin but cannot.
  bool restarts_dependents = false;  ///< See State::restarts_dependents.
  Because because;                   ///< The reason why it ends, or why it is stuck or lacking.
};

/// Evaluates the rules until nothing changes, and returns the result for each state. Cycles are allowed.
[[nodiscard]] Table<StateIndex, StateChange> evaluate_rules(const Rules& rules);

}  // namespace relevo::scheduler
