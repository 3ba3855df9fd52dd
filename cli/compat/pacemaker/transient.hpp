// Helpers for the tools that agents call: transient node attributes, node names and environment variables.
#pragma once

#include <optional>
#include <string>

#include "cli/session/session.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::pacemaker {

/// Returns a transient attribute from the status section, or nothing if the node does not have it.
/// Errors: not_found, if the node has no status entry.
Result<std::optional<std::string>> transient_value(const cib::Document& document, const std::string& node,
                                                   const std::string& name);
/// Returns the node that `--node` names, spelled as in the CIB: case does not matter. The default is the local node.
[[nodiscard]] std::string node_name(const session::Session& session, const std::string& given);
/// Returns an environment variable, or an empty string if it is not set. Agents get their context in such variables.
[[nodiscard]] std::string environment(const char* name);

}  // namespace relevo::cli::pacemaker
