// What `relevo fencing setup` and `relevo fencing test` ask of the nodes, through relevo-hostd.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/plans/fencing/hosts.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::fencing {

/// Fails if a node is unreachable, or does not know these requests.
Status check_release(const io::Root& root, const std::vector<std::string>& nodes);

/// Runs check_release(), and then examine_local_host() on each node.
Result<fencing_plan::Hosts> examine_hosts(const io::Root& root, const std::vector<std::string>& nodes);

/// Checks that no node uses the disk for anything else. Returns whether it is already an SBD disk of this cluster.
Result<bool> check_disk(const io::Root& root, const std::vector<std::string>& nodes, const std::string& path);

/// Asks the configured devices of each node for its power state. `runners` has the node that asks, by target.
Status query_devices(const io::Root& root, const std::map<std::string, std::string>& runners);

/// Stores the token of the arbiter on each node.
Status store_arbiter_token(const io::Root& root, const std::vector<std::string>& nodes, const std::string& token);

/// Succeeds if each node has the vote of the arbiter.
Status check_arbiter_vote(const io::Root& root, const std::vector<std::string>& nodes);

/// Returns the ID of the node's current boot. The cluster need not run there.
Result<std::string> boot_id_of(const io::Root& root, const std::string& node);

/// Adds the handlers of all operations of `relevo fencing`.
void add_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::fencing
