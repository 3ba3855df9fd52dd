// Adds, changes, tests and removes the witness of a running cluster. The functions print their progress.
#pragma once

#include "cli/admin/witness/candidate.hpp"

namespace relevo::cli::witness_admin {

/// Tests the candidate, installs it and waits until it is ready. After a failure, the cluster is as it was before.
/// With `adds_fencing`, the deadline of a cluster with fencing applies. The caller must defer signals.
/// Returns the lines of the quorum options that were removed, such as `two_node: 1`.
Result<std::vector<std::string>> add_witness(const io::Root& root, const Candidate& candidate,
                                             bool adds_fencing = false);

/// Repeats the tests with the files that each node has, and runs a check.
Status test_witness(const io::Root& root);

/// Replaces the witness with `two_node`, and deletes the credentials.
Status remove_witness(const io::Root& root);

}  // namespace relevo::cli::witness_admin
