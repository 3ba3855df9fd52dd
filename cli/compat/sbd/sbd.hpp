// The device commands of the `sbd` program, which fence_sbd and monitoring tools call.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::sbd_tool {

/// Runs `sbd` with the arguments after the program name. Returns 0, or 1 for any failure.
int run(const std::vector<std::string>& args);

}  // namespace relevo::cli::sbd_tool
