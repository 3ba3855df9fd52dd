// Node attributes that last until the node leaves the cluster, as they stand in the CIB's status.
#pragma once

#include <optional>
#include <string>

#include "cli/lowlevel/source.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::lowlevel {

/// Nothing when the node has no such attribute. Errors: not_found, the cluster has no such node.
Result<std::optional<std::string>> transient_value(const cib::Document& document, const std::string& node,
                                                   const std::string& name);
/// Returns the node that `--node` names, spelled as in the CIB: case does not matter. The default is the local node.
[[nodiscard]] std::string node_name(const Source& source, const std::string& given);
/// A variable of the environment, or nothing: an agent is told its resource that way.
[[nodiscard]] std::string environment(const char* name);

}  // namespace relevo::cli::lowlevel
