// Looks for evidence that starting or stopping a resource changes a node attribute.
//
// The forecast assumes that every agent it does not know can write every attribute. That is right for a warning. A
// refusal needs more, because most agents write none.
#pragma once

#include <set>
#include <string>

#include "resmgr/cib/document.hpp"

namespace relevo::cli::session {

/// Returns those of the node attributes that one of the primitives may write. It reads their agents, their units and
/// the programs that these name on this host.
///
/// An attribute that has a transient value counts unless all those files are readable, and none names a tool that sets
/// attributes. Any other attribute counts if a file names such a tool, and a file or a parameter names the attribute.
[[nodiscard]] std::set<std::string> attributes_written_by(const cib::Document& document,
                                                          const std::set<std::string>& primitives,
                                                          const std::set<std::string>& attributes);

}  // namespace relevo::cli::session
