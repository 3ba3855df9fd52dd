// Simulates transitions on a copy of the CIB until the scheduler plans no more actions.
#pragma once

#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/advice/enact.hpp"
#include "resmgr/scheduler/facts.hpp"

namespace relevo::advice {

/// One simulated transition: the plan, and the actions that were executed.
struct Round {
  scheduler::Plan plan;
  std::vector<scheduler::ActionId> done;
};

/// The result of settle().
struct Settled {
  cib::Document document;  ///< the CIB after the last round
  std::vector<Round> rounds;
  bool at_rest = false;  ///< the cluster became stable before the limit of `most` rounds was reached
};

/// Simulates at most `most` transitions. For `is_saved`, see scheduler::PlanOptions. Fails if the scheduler fails.
Result<Settled> settle(const cib::Document& document, LocalTime now, bool is_saved = false, std::size_t most = 12);

/// The role and the nodes of a resource, for a before-and-after table.
struct Position {
  std::string resource;  ///< the primitive's name in the history, which the instances of an anonymous clone share
  std::string state;     ///< `Started n1`, `Promoted n1; Unpromoted n2, n3` or `Stopped`
  bool operator==(const Position&) const = default;
};
/// Returns the current position of each primitive, in configuration order.
[[nodiscard]] std::vector<Position> positions(const cib::Document& document, LocalTime now);
[[nodiscard]] std::vector<Position> positions(const scheduler::Facts& facts);

}  // namespace relevo::advice
