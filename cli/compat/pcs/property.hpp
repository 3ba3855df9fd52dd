// Formats the cluster properties for other pcs commands.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::pcs {

/// Formats the configured properties with their heading.
[[nodiscard]] std::string properties_text(const cib::Document& document);
/// Returns the name that pcs prints for a type, such as `select`.
[[nodiscard]] const char* property_type_name(model::OptionType type);

}  // namespace relevo::cli::pcs
