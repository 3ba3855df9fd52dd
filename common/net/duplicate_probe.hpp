// Finds the IPv6 addresses of this host that another host has too.
#pragma once

#include <set>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/io/fd.hpp"
#include "common/net/announce.hpp"

namespace relevo::net {

/// Replaces the kernel's duplicate address detection for addresses that are in use already. It never blocks.
class DuplicateProbe {
 public:
  /// `own_links` are all interfaces of this host, whose answers are ignored.
  explicit DuplicateProbe(const std::vector<Link>& own_links);

  /// Sends one neighbor solicitation. It ignores errors.
  void ask(const Link& link, const Address& ip);
  /// Returns the addresses that another host has advertised since the probe was created.
  [[nodiscard]] const std::set<Address>& duplicates();

 private:
  void read_answers();

  io::Fd socket_;
  std::set<Bytes> own_macs_;
  std::set<Address> duplicates_;
};

}  // namespace relevo::net
