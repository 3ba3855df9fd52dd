// Runs the checks that call resource agents and fence agents on this host.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
#include "common/io/root.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::doctor {

/// Runs the takeover checks on `threads` threads. The only agent actions are `meta-data` and `validate-all`.
/// It also runs configuration tests and check commands.
[[nodiscard]] std::map<std::string, relevo::doctor::ResourceFacts> check_resources(
    const io::Root& root, const std::vector<relevo::doctor::ResourceCheck>& checks, std::size_t threads,
    Clock::time_point deadline);

/// Runs `status` on a fence device, or `monitor` if its agent has no `status`.
/// Also fails for a Redfish device that does not say which of several systems it controls.
Status query_fence_device(const io::Root& root, const relevo::doctor::FenceQuery& query, Clock::time_point deadline);

/// Returns the systems among which a Redfish device chooses, because it has no `systems_uri`.
/// The list is empty for any other device, and if the BMC does not answer.
[[nodiscard]] std::vector<std::string> candidate_redfish_systems(const io::Root& root,
                                                                 const relevo::doctor::FenceQuery& query,
                                                                 Clock::time_point deadline);

/// Runs `list` on a fence device, and returns its output.
Result<std::string> list_fence_targets(const io::Root& root, const relevo::doctor::FenceQuery& query,
                                       Clock::time_point deadline);

}  // namespace relevo::cli::doctor
