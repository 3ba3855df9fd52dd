// Finds out which host has a virtual IP, without asking the cluster.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "cli/plans/run/file.hpp"
#include "common/base/address.hpp"

namespace relevo::cli::run {

/// A holder counts as gone after this time without an answer. One lost packet must not start a second copy.
inline constexpr std::chrono::seconds holder_timeout{3};

/// An address of the file, with the interface of its entry.
struct VirtualIp {
  Address ip;
  std::string nic;
};

/// Returns the addresses of all entries.
[[nodiscard]] std::vector<VirtualIp> virtual_ips_of(const run_file::File& file);
/// Returns the addresses of `after` that `before` lacks.
[[nodiscard]] std::vector<VirtualIp> added_virtual_ips(const run_file::File& before, const run_file::File& after);
/// Returns whether this host has one of the addresses.
[[nodiscard]] bool is_any_local(const std::vector<VirtualIp>& addresses);
/// Returns whether another host answers for the address. It blocks for about 60 ms otherwise.
[[nodiscard]] bool is_held_elsewhere(const VirtualIp& address);
/// Returns the first address that is held elsewhere, or an empty string.
[[nodiscard]] std::string address_in_use(const std::vector<VirtualIp>& addresses);

}  // namespace relevo::cli::run
