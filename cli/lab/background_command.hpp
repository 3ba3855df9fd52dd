// Starts the long-running processes of a lab, and waits until they report that they are ready.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::lab {

/// The descriptor on which a background command reports "ready" or an error.
inline constexpr int report_fd = 3;

/// Runs `relevo` with these arguments in the background, and waits up to 20 s for its report.
Status start_background_command(std::vector<std::string> arguments);
/// Sends the report. Call it in the background command.
void report_and_close(std::string_view text);

}  // namespace relevo::cli::lab
