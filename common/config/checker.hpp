// Validates each line of cluster.conf against the option table.
#pragma once

#include <string_view>

#include "common/config/cluster_config.hpp"
#include "common/config/syntax.hpp"

namespace relevo::config {

/// Checks all sections below `root` and records their values in `config.raw`. fill_nodes() records those of the nodes.
///
/// Unknown keys and sections are ignored, as in Corosync, and cause a note. A likely mistake is an error instead,
/// because the administrator would rely on a setting that has no effect.
Status check_sections(const Section& root, ClusterConfig& config, std::string_view file);

}  // namespace relevo::config
