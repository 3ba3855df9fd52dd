// `relevo token` and `relevo api`: the commands for users of the HTTP API.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::api_commands {

/// Runs `relevo token` with the arguments after `token`, and returns the exit code.
int run_token(const std::vector<std::string>& args);
/// Runs `relevo api` with the arguments after `api`, and returns the exit code.
int run_api(const std::vector<std::string>& args);

}  // namespace relevo::cli::api_commands
