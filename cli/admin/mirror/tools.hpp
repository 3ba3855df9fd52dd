// Runs DRBD's tools and those for disks.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/child.hpp"

namespace relevo::cli::mirror {

/// Returns the call of a tool. The tool is killed if this process dies, so that it cannot disturb the next command.
[[nodiscard]] io::ChildSpec tool_call(std::vector<std::string> command, Duration limit);
/// Returns the output of a call, or its error.
Result<std::string> output_of(const io::ChildSpec& call, io::ChildResult result);
/// Runs a tool to its end. A limit of zero means none.
Result<std::string> output_of(std::vector<std::string> command, Duration limit = std::chrono::minutes(5));
/// Does the same, and discards the output.
Status run_command(std::vector<std::string> command, Duration limit = std::chrono::minutes(5));

}  // namespace relevo::cli::mirror
