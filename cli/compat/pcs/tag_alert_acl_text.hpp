// Formats tags, alerts and ACLs as pcs prints them.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

/// Returns the tags with their members. The result is empty if there are none.
[[nodiscard]] std::string tags_text(const std::vector<pugi::xml_node>& tags);
/// Returns the alerts and their recipients, without a heading. The result is empty if there are none.
[[nodiscard]] std::string alerts_text(const cib::Document& document);
/// Returns whether ACLs are enabled, followed by the users, groups and roles.
[[nodiscard]] std::string acls_text(const cib::Document& document);

}  // namespace relevo::cli::pcs
