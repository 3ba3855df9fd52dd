// Answers the question "what happens if". Every prediction that a user sees comes from predict().
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/forecast/positions.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::forecast {

/// One simulated transition: the plan, and the actions that were executed.
struct SimulatedTransition {
  scheduler::Plan plan;
  std::vector<scheduler::ActionId> executed;
};

/// A start on a node where a takeover check of the resource has failed.
struct Defect {
  std::string resource, node;
  UserMessage reason;
  bool start_fails = false;  ///< the forecast lets the start fail; otherwise it is only in doubt
};

/// What a loss of quorum does to the resources.
enum class QuorumLoss : std::uint8_t {
  none,        ///< the cluster keeps quorum, or has none to lose
  ignored,     ///< no-quorum-policy=ignore, or no resource needs quorum
  freezes,     ///< no-quorum-policy=freeze
  stops_some,  ///< some resources need no quorum
  stops_all,
};

/// The course of events until the cluster is idle. Nodes that go down stay down.
struct Forecast {
  cib::Document document;                   ///< the CIB in the end
  std::vector<UserMessage> descriptions{};  ///< one for each event, such as `node n1 is put in standby`
  std::vector<SimulatedTransition> transitions{};
  scheduler::Plan last_plan{};  ///< the plan of the idle cluster, which has the changes that remain blocked
  bool is_stable = false;       ///< the cluster became idle within the limit on transitions
  Running running{};
  std::vector<Position> positions{};  ///< see effective_positions()

  bool has_quorum = false;
  bool needs_arbiter = false;  ///< the missing vote of the quorum device would give the cluster quorum
  QuorumLoss quorum_loss = QuorumLoss::none;
  std::set<std::string> fenced{};
  std::map<std::string, UserMessage> unfenced{};  ///< the nodes whose fence would fail, each with the reason
  std::set<std::string> reset{};                  ///< the nodes whose watchdog would expire
  std::vector<Defect> defects{};
  /// The promotable primitives of which an instance starts. Its agent then sets a promotion score that is not known
  /// yet.
  std::set<std::string> open_promotions{};
  /// The primitives whose final nodes depend on the moment at which the DC plans again, each with its other nodes.
  std::map<std::string, std::set<std::string>> open_placements{};
  /// The node attributes whose next value is not known, each with the primitives that depend on it.
  std::map<std::string, std::set<std::string>> open_rules{};
  /// The primitives that their agent does not start again after a demote, each with the node.
  std::set<std::pair<std::string, std::string>> stopped_primaries{};
  std::vector<UserMessage> other_warnings{};

  /// Returns whether the cluster loses quorum, and that affects a resource.
  [[nodiscard]] bool costs_quorum() const { return quorum_loss > QuorumLoss::ignored; }
};

/// Whether predict() sets Forecast::open_placements, which can double its work.
enum class Timing : std::uint8_t { compare, ignore };

/// Applies the events to a copy of `document`, and runs the scheduler and its plans until the cluster is idle.
///
/// Quorum is counted again whenever a node joins or leaves. A fence fails if the status shows that it would. A start
/// fails if a takeover check proves that it would. All other actions succeed.
/// Errors: those of apply_event().
Result<Forecast> predict(const cib::Document& document, const Conditions& conditions,
                         const std::vector<SimulatedEvent>& events = {}, Timing timing = Timing::compare);

/// Returns what a user must know in addition to the placement, with the worst first.
[[nodiscard]] std::vector<UserMessage> warnings_of(const Forecast& forecast);

}  // namespace relevo::forecast
