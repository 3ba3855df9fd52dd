// Runs the tools that a job of an update needs.
#pragma once

#include "cli/plans/update/run.hpp"
#include "common/io/child.hpp"

namespace relevo::cli::update {

/// Runs a system tool or `relevo`. Unlike run_tool(), it has no time limit. The coordinator has one for each phase.
[[nodiscard]] io::ChildResult run_to_end(const std::string& name, const Strings& arguments);

}  // namespace relevo::cli::update
