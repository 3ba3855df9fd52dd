// One step of a run: a fault, an action of the administrator, or a wait.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "common/base/time.hpp"

namespace relevo::sim {

/// A random choice that a step made, by name. An example is the length of an outage.
using Choice = std::pair<std::string, std::variant<std::uint64_t, Duration>>;

/// The generator draws steps from a seed, and a scenario file stores them. Each step begins when the previous one ends.
struct Step {
  std::string action;       ///< a name from the tables in faults.cpp, administrator.cpp and *episodes.cpp
  std::uint64_t node = 0;   ///< 0 if the action takes no node
  Duration time{0};         ///< for actions that take a duration
  std::uint64_t count = 0;  ///< for actions that take a number
  std::vector<Choice> choices{};
  /// The state of the random number generator when the step begins. It determines the timing of agents and packets.
  std::uint64_t random = 0;
  Instant began{};  ///< only for the comments of a scenario file
};

}  // namespace relevo::sim
