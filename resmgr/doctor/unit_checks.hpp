// Checks whether systemd could start a unit on this host, without starting it.
#pragma once

#include "resmgr/doctor/service_host.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::doctor {

/// Checks the programs, accounts, paths, conditions and required units of the resource's unit.
///
/// It sets the coverage, the `unit_error` and the `files` of `facts`. Returns how the unit starts its main program, if
/// this host could run that program in the same way now.
std::optional<Launch> check_unit_start(const ServiceHost& host, const ResourceCheck& check, ResourceFacts& facts);

/// Returns the arguments that probably name a script or a configuration file.
[[nodiscard]] std::vector<std::string> files_in_arguments(const std::vector<std::string>& command);

}  // namespace relevo::doctor
