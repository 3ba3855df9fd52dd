// The text format of stored scenarios. scenarios/README.md describes it.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "tests/sim/cluster/scenario.hpp"

namespace relevo::sim {

/// Returns the text of a scenario file with the setup of `scenario` and the steps of its run.
[[nodiscard]] std::string format_scenario(Scenario scenario, const std::vector<Step>& steps);
/// Parses a scenario file. A setting that the file omits has its default value.
/// Errors: a line is malformed, or the file has no steps.
[[nodiscard]] Result<Scenario> parse_scenario(const std::string& text);

}  // namespace relevo::sim
