// Runs the comparison of a node with the active nodes, and publishes its result. These functions need root.
#pragma once

#include "cli/diagnosis/doctor/local.hpp"

namespace relevo::cli::doctor {

/// Returns whether a request for facts comes from the periodic comparison of another host.
[[nodiscard]] bool is_comparison_request(const Selection& selection);
/// Returns only the facts that a comparison needs. It runs no agent and no configuration test, and publishes nothing.
[[nodiscard]] relevo::doctor::HostFacts gather_comparison_facts(const io::Root& root);

/// Publishes the comparison of each host that has reported an inventory, if the result has changed.
/// Errors: try_again, without quorum or during a fence; not_connected.
Status publish_comparisons(const io::Root& root, const relevo::doctor::Hosts& hosts);

/// Compares this node with the nodes that run its resources, and publishes the result.
///
/// Unless `is_forced` is set, it does so only while there are differences, or after a change of the resources, their
/// placement, a certificate or the local routes. After a failure, the next call repeats the comparison.
void compare_periodically(const io::Root& root, bool is_forced);

}  // namespace relevo::cli::doctor
