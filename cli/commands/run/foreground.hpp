// The main loop of `relevo run`.
#pragma once

#include <optional>
#include <string>

#include "cli/commands/run/node_setup.hpp"

namespace relevo::cli::run {

/// Runs the node until a signal or another command stops it, and returns the exit status. `input` is what `path` has
/// contained at the start, or nothing if the node follows its stored configuration.
[[nodiscard]] int run_main_loop(const io::Root& root, const std::string& path, std::optional<Input> input);

}  // namespace relevo::cli::run
