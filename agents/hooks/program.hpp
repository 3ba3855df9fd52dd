// Runs the logic of a provider as the program `PATH check|assign|owner ADDRESS`.
#pragma once

#include "agents/hooks/providers/hook.hpp"

namespace relevo::hooks {

/// Prints the result, and returns the exit status. `arguments` starts with the name of the program.
int run_program(Provider provider, std::string_view default_endpoint, const std::vector<std::string>& arguments);

}  // namespace relevo::hooks
