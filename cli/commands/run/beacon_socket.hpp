// Exchanges beacons with the other hosts of the file.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cli/plans/run/beacon.hpp"
#include "cli/plans/run/file.hpp"
#include "common/base/address.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::run {

/// Uses the addresses and the UDP port of the first link, because a firewall may allow no other port. It is a raw
/// socket, so it works whether or not the membership daemon has bound that port.
class BeaconSocket {
 public:
  /// `key` is the content of the key file, and `self` is the name of this host in the file.
  static Result<BeaconSocket> open(const run_file::File& file, const std::string& self, const std::string& key);

  void send(const std::string& host, const run_file::Beacon& beacon) const;
  /// Returns the authentic beacons that have arrived, with the names of their senders.
  [[nodiscard]] std::vector<std::pair<std::string, run_file::Beacon>> read() const;

 private:
  using Digest = std::array<std::uint8_t, 32>;

  BeaconSocket() = default;
  [[nodiscard]] Digest signature(const Address& from, const Address& to, std::string_view text) const;

  io::Fd socket_;
  Address own_;
  std::uint16_t port_ = 0;
  std::map<std::string, Address> hosts_;
  Digest key_{};
};

}  // namespace relevo::cli::run
