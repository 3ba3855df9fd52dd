// The command-line options of crm_simulate, as documented in crm_simulate(8) of Pacemaker 2.1.5.
#pragma once

#include "cli/diagnosis/simulation/simulation.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::crm_simulate {

/// Returns the declarations of the options.
[[nodiscard]] std::span<const Option> simulate_options();
/// Returns the simulation that the options describe.
[[nodiscard]] simulation::SimulationRequest request_of(const Arguments& args);

}  // namespace relevo::cli::crm_simulate
