// Creates a cluster on several hosts with a two-phase commit, so that it takes effect on all hosts or on none.
#pragma once

#include "cli/hostd/daemon/host.hpp"

namespace relevo::cli::hostd {

/// Coordinates a setup. `args` has `hosts` (names), `config` (the file's text), `force` and `join`. With `join`, the
/// hosts join this host's cluster and receive its key.
///
/// The coordinator checks all hosts, has each host stage the files, records the decision on disk, and then sends
/// `commit`. A host that misses the last step asks the coordinator for the outcome.
void set_up(Host& host, const nlohmann::json& args, const Responder& responder);

/// Returns the initial CIB of a new cluster. As with pcs, it sets the default `resource-stickiness` to 1, so that
/// resources do not fail back to a returning node. `host` is recorded as the origin of the change.
[[nodiscard]] std::string initial_cib(const std::string& host);

}  // namespace relevo::cli::hostd
