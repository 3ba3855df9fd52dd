// Gathers the facts about this host's cluster links.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "cli/diagnosis/doctor/hosts.hpp"

namespace relevo::cli::doctor {

/// Returns the result of measure_peer() for every other host. Takes at most 6 seconds.
[[nodiscard]] std::map<std::string, relevo::doctor::PeerFacts> measure_peers(const io::Root& root,
                                                                             const HostList& hosts);

/// Sets `facts.peers` and `facts.links`. `membership` is the status report of the local daemon, or null.
/// A test between stopped hosts needs both of them to call this function within a few seconds.
void gather_network(const io::Root& root, const HostList& hosts, const nlohmann::json& membership,
                    relevo::doctor::HostFacts& facts);

}  // namespace relevo::cli::doctor
