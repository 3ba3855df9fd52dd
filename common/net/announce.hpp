// Tells the neighbours where an address lives now: gratuitous ARP and unsolicited neighbour advertisements.
#pragma once

#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/net/links.hpp"

namespace relevo::net {

/// One announcement: for IPv4 an ARP request and an ARP reply (some peers learn from the one, some from the other),
/// for IPv6 an unsolicited neighbour advertisement with the override flag. Nothing on links without neighbours.
/// Errors: permission (a raw socket needs CAP_NET_RAW) and others, naming the interface.
/// Without `arp_socket`, it opens a socket for this call.
Status announce(const Link& link, const Address& ip, int arp_socket = -1);
/// Returns a socket for many calls of announce(), or -1. Closing a packet socket blocks for about 10 ms.
[[nodiscard]] int open_arp_socket();

/// A request for the link-layer address of `target`, from the local address `source`.
struct Solicitation {
  Address source, target;
};

/// Sends one ARP request or neighbor solicitation for each entry. Fails like announce().
Status solicit(const Link& link, const std::vector<Solicitation>& requests);

}  // namespace relevo::net
