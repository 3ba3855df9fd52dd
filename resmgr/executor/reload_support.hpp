// Reads from an OCF agent's metadata which parameter changes the agent can apply without a restart.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::executor {

/// The meta attribute in which a result carries ReloadSupport::restart_parameters. Earlier releases ignore it.
inline constexpr const char* restart_parameters_attribute = "#restart-parameters";

/// How an agent applies changed parameters to a running resource.
struct ReloadSupport {
  std::string action;  ///< `reload-agent`, or `reload` before OCF 1.1; empty if every change needs a restart
  /// The parameters that need a restart, in the format of `op-force-restart`: each name is between two spaces.
  std::string restart_parameters;
};

/// Parses the output of `meta-data`. Errors: invalid, if it is not XML.
Result<ReloadSupport> read_reload_support(std::string_view metadata);

}  // namespace relevo::executor
