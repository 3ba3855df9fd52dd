// Gives the CRM_meta_* variables to a validation of a resource that is not in the cluster's CIB yet.
#pragma once

#include <map>
#include <string>

#include "resmgr/cib/document.hpp"

namespace relevo::cli::cib_admin {

/// Returns the variables that the cluster would pass to `validate-all` of this primitive, such as those of its clone.
/// They are empty for a fence device, and if `document` lacks the primitive.
[[nodiscard]] std::map<std::string, std::string> validation_meta(const cib::Document& document, const std::string& id);

}  // namespace relevo::cli::cib_admin
