// The environment that an OCF agent is run with. Nothing of the daemon's own is inherited.
#pragma once

#include <map>
#include <string>

#include "resmgr/executor/core.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::executor {

/// Returns the variables that depend on the installation, for CoreOptions::environment. `root` is the prefix of all
/// paths, and `tools` is the directory of the cluster's tools.
[[nodiscard]] std::map<std::string, std::string> host_variables(const std::string& root, const std::string& tools);

/// Builds the environment of every call of an OCF agent, by the executor or by a command.
/// Source: OCF resource agent API 1.1. Pacemaker's own variables are there as well: many agents read them.
[[nodiscard]] std::map<std::string, std::string> agent_environment(const Operation& operation,
                                                                   const CoreOptions& options);

/// The little that a fence agent needs: all else it is told on its standard input.
[[nodiscard]] std::map<std::string, std::string> fence_environment(const CoreOptions& options);

}  // namespace relevo::executor
