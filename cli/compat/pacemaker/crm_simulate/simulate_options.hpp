// The command-line options of crm_simulate, as documented in crm_simulate(8) of Pacemaker 2.1.5.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/simulation/simulation.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::crm_simulate {

/// The simulation, and the options that crm_simulate() evaluates itself.
struct SimulateOptions : simulation::SimulationRequest {
  bool help = false, version = false;
  std::string output_as = "text";
  std::string profile;
  int repeat = 1;
  /// The events to inject, as option letter and argument. They are sorted in the order -u -d -f -g -r -b -e -i.
  /// Events with the same letter keep their command-line order.
  std::vector<std::pair<char, std::string>> events;
  std::set<std::string> without_effect;  ///< the given options that only cause a warning
};

/// Parses the arguments. Errors: invalid, with a message for the user.
Result<SimulateOptions> parse_simulate_options(const std::vector<std::string>& args);
[[nodiscard]] const char* simulate_usage();

}  // namespace relevo::cli::crm_simulate
