// Applies a change to a CIB file as the Pacemaker tools do.
//
// This differs from cib::apply(), whose results must stay equal to those of earlier releases. A file keeps the syntax
// of its schema. Replacing or erasing the whole CIB includes the status section. The ACLs of the user apply.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "resmgr/cib/acl/policy.hpp"
#include "resmgr/cib/apply.hpp"

namespace relevo::cib::offline {

/// Parses a CIB without validating it and without converting old syntax. Errors: invalid.
Result<Document> parse_unconverted(std::string_view text);

/// Parses a CIB for display. As in Pacemaker 2, a CIB that names no schema may have unknown values.
/// With validate-with="none", unknown elements and attributes are left out. Errors: invalid.
Result<Document> parse_for_display(std::string_view text);

/// Checks a CIB file against the schema that it names, or against the current one if it names `none`. Errors: invalid.
Status check_file_schema(std::string_view text);

/// Returns the new text of the file, or nothing if the change has no effect. parse_for_display() must accept `text`.
/// Errors: as for apply_within_limits(); permission, if `policy` forbids the change.
Result<std::optional<std::string>> change_file_text(std::string_view text, const Change& change,
                                                    const std::optional<acl::Policy>& policy);

}  // namespace relevo::cib::offline
