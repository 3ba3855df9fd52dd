// Finds the node that a command names, and its transient attributes.
#pragma once

#include <optional>
#include <string>

#include "cli/session/session.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::cib_admin {

/// Returns a transient attribute from the status section, or nothing if the node does not have it.
/// Errors: not_found, if the node has no status entry.
Result<std::optional<std::string>> transient_value(const cib::Document& document, const std::string& node,
                                                   const std::string& name);
/// Returns the name of a node, spelled as in the CIB: case does not matter. An empty name means the local node.
[[nodiscard]] std::string node_name(const session::Session& session, const std::string& given);
/// Returns the element of the named node, by default the local node.
/// Errors: not_found; invalid if no node is named for a CIB file.
Result<pugi::xml_node> node_element(const session::Session& session, const std::optional<std::string>& given);

}  // namespace relevo::cli::cib_admin
