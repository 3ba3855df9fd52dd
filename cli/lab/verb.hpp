// What every verb of `relevo lab` has in common: --name, --help, a lab that is up, errors told one way.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/lab/topology.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

/// The option that selects the lab, and the name that it gives.
inline constexpr Option name_option{"--name LAB", "Specify the lab name (default: lab)"};
[[nodiscard]] inline std::string lab_name(const Arguments& args) { return args.value("name", "lab"); }

/// Returns a command that loads the lab and calls `work` with the operands. It adds --name to the options.
[[nodiscard]] Command lab_command(
    const char* name, const char* summary, Usage usage,
    const std::function<Status(const Lab& lab, const std::vector<std::string>& words)>& work);

/// A lab needs root: namespaces, mounts, network. Errors: permission, with what to do.
Status check_rights();

}  // namespace relevo::cli::lab
