// Validates changes to the quorum section by the rules of pcs. Each function returns the new text of the file.
// `words` are the arguments of the command, and `force` turns forceable errors into warnings.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/cluster/config_target.hpp"

namespace relevo::cli::quorum {

/// `quorum update`.
Result<std::string> with_quorum_options(const cluster_admin::ParsedConfig& file, const std::vector<std::string>& words);
/// `quorum device add` for --corosync_conf. It also accepts what only corosync-qdevice supports, such as heuristics.
Result<std::string> with_new_device(const cluster_admin::ParsedConfig& file, const std::vector<std::string>& words,
                                    bool force);
/// `quorum device update`.
Result<std::string> with_updated_device(const cluster_admin::ParsedConfig& file, const std::vector<std::string>& words,
                                        bool force);
/// `quorum device heuristics remove`.
Result<std::string> without_heuristics(const cluster_admin::ParsedConfig& file);
/// Sets `two_node` for two nodes with neither a quorum device nor auto_tie_breaker, and otherwise removes it.
Result<std::string> with_adjusted_two_node(const std::string& text);

}  // namespace relevo::cli::quorum
