// Finds out which hosts on the local network have an IP address, with ARP or with neighbor discovery.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/mac.hpp"
#include "common/base/result.hpp"
#include "common/io/fd.hpp"
#include "common/net/links.hpp"

namespace relevo::net {

/// A reply to a probe, or an announcement.
struct NeighborAnswer {
  Address ip;
  Mac sender{};
  int interface = 0;
};

/// Sends probes without waiting for the answers. They bypass the IP stack, so this host may have the address too.
/// A probe changes no entry for that address in any cache.
class NeighborProber {
 public:
  /// Asks all hosts on the link, or only `receiver`. It does nothing on a link that is not Ethernet.
  /// Errors: no socket can be opened.
  Status send(const Link& link, const Address& target, const std::optional<Mac>& receiver);
  /// Returns the answers that have arrived, including those of other interfaces of this host.
  [[nodiscard]] std::vector<NeighborAnswer> read() const;
  /// Returns the descriptors to wait for. One is -1 until the first probe of its IP version.
  [[nodiscard]] std::array<int, 2> descriptors() const { return {ipv4_.get(), ipv6_.get()}; }

 private:
  io::Fd ipv4_, ipv6_;
};

}  // namespace relevo::net
