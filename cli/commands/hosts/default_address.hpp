// Chooses the address of a node for which the user has given no addr=.
#pragma once

#include <string>
#include <vector>

#include "common/io/root.hpp"

namespace relevo::cli::hosts {

/// Returns `address`, unless it is a name that resolves to a loopback address on one of `hosts`. It then returns the IP
/// address of `node` to which another of those hosts resolves the name, if there is one.
///
/// Debian's installer maps each host's own name to 127.0.1.1, where no other node can reach it.
[[nodiscard]] std::string default_node_address(const io::Root& root, const std::string& node,
                                               const std::string& address, const std::vector<std::string>& hosts);

}  // namespace relevo::cli::hosts
