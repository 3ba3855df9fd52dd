// Tests that a store can decide between two nodes: both see the same objects, and only one creation of an object wins.
#pragma once

#include "cli/admin/witness/requests.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::witness_admin {

/// Runs the tests on the nodes, prints their results, and deletes the test objects. The races need two nodes.
/// Prints a warning if a claim takes more than half of `deadline`.
Status test_store(const io::Root& root, const hostd::Strings& nodes, NodeRequest store, Duration deadline,
                  bool with_races);

/// Performs one step of those tests on this node.
[[nodiscard]] NodeAnswer run_test_step(const io::Root& root, const NodeRequest& request);

}  // namespace relevo::cli::witness_admin
