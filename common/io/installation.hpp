// Locates Relevo's programs and agents relative to the running program, so that a relocated installation and a build
// tree both work. root.hpp has the paths of a node's configuration and state.
#pragma once

#include <string>

namespace relevo::io {

/// All paths are absolute. For a missing part, the path is the one where it would be installed.
struct Installation {
  std::string tool;     ///< the program `relevo`
  std::string daemons;  ///< the directory of relevo-membershipd and relevo-resmgrd
  std::string links;    ///< the directory of the compatibility links, such as pcs and crm_mon
  std::string agents;   ///< the OCF root directory, whose resource.d has Relevo's agents
};

/// Returns the installation that contains `program`, whose symbolic links must be resolved. The directories are
/// PREFIX/{bin, sbin, lib/relevo/compat, lib/relevo/ocf}, or bin, bin, bin/compat and ocf in a build tree.
[[nodiscard]] Installation installation_of(const std::string& program);
/// Returns the installation of the running program.
[[nodiscard]] const Installation& installation();

}  // namespace relevo::io
