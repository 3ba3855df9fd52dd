// The servers themselves: the first one begins alone, others join by one line.
#pragma once

#include <string>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::vip {

/// What `hostname` prints.
[[nodiscard]] std::string host_name();
/// Whether this server shares addresses with others already, or is about to.
[[nodiscard]] bool has_begun();
/// Returns whether this server has no cluster yet, or an earlier begin() was interrupted.
[[nodiscard]] bool needs_setup();
/// Returns this server's own IP address on the network of the virtual IP. Errors: not_found, invalid.
Result<std::string> node_address_for(const Address& address);
/// Creates and starts a one-node cluster on the network of `address`, or completes an interrupted attempt.
/// Errors: not_found (no such network here), relevo-hostd's.
Status begin(const Address& address);
/// Ends what `begin` made, when the address cannot be shared after all.
void undo();
/// The line that another server is to type: `relevo vip join ...`. Each is good for one.
Result<std::string> invitation();
/// Typed there. Gives the name of the server that invited, once this one is a member of its cluster.
Result<std::string> join(const std::string& line);

}  // namespace relevo::cli::vip
