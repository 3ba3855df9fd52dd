// Finds a remedy: a minimal list of changes that would move a resource to a given node. A simulation confirms it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "resmgr/forecast/conditions.hpp"
#include "resmgr/forecast/simulated_event.hpp"

namespace relevo::explain {

/// One change, as a simulated event and as a command or instruction for the administrator.
struct Step {
  forecast::SimulatedEvent event;
  UserMessage message;  ///< `relevo constraint location web prefers n2=INFINITY`, `ticket T must be granted`
};

/// A resource whose position the remedy changes.
struct SideEffect {
  std::string resource, before, after;
};

/// The result of a search. If `works` is false, only `obstacles` is set.
struct Remedy {
  bool works = false;
  std::vector<Step> steps;               ///< all of them are needed
  std::vector<std::string> replaces;     ///< the IDs of the constraints that the steps replace
  std::vector<SideEffect> side_effects;  ///< side effects on other resources
  std::vector<UserMessage> obstacles;    ///< obstacles that no step removes; with `works`, a defect to repair first
};

/// Searches for the remedy that moves a primitive, group or clone to `node`. Fails with not_found for an unknown
/// resource or node, and if the scheduler fails.
Result<Remedy> find_remedy(const cib::Document& document, const forecast::Conditions& conditions,
                           std::string_view resource, std::string_view node);

}  // namespace relevo::explain
