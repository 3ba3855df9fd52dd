// Formats the membership configuration for `pcs cluster config`.
#pragma once

#include <string>

#include "cli/compat/pcs/output_format.hpp"
#include "common/config/syntax.hpp"

namespace relevo::cli::pcs {

/// Returns the transport of a configuration in lower case. The default is knet.
[[nodiscard]] std::string transport_of(const config::Section& root);
/// Returns the configuration as text, as JSON, or as the commands that create it.
/// `has_witness_ca` tells whether a CA certificate for the witness is installed.
[[nodiscard]] std::string cluster_config_text(const config::Section& root, OutputFormat format, bool has_witness_ca);

}  // namespace relevo::cli::pcs
