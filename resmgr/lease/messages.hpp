// The messages from the resource manager to the lease guard, a process that removes an address when its lease ends.
//
// Every change of a lifetime in the kernel wakes all programs that watch addresses. While the guard runs, a renewal
// therefore goes only to the guard, and the kernel's lifetime is a few seconds longer than the lease.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/cut_off_rule.hpp"

namespace relevo::lease {

/// With this option and the directory of the lease records, IPaddr2 runs as the lease guard. Its standard input is a
/// SOCK_SEQPACKET socket, on which it sends one byte when it is ready. A message that an older guard would misread
/// needs a new option.
constexpr const char* lease_guard_option = "--lease-guard";
/// The size limit of one message, in bytes.
constexpr std::size_t max_guard_message = 64U << 10;

/// The end of the lease of one address.
struct GuardedLease {
  std::string resource;
  Address ip;
  int interface = 0;          ///< index
  std::uint32_t created = 0;  ///< as in InterfaceAddress; the lease does not apply after the address is added again
  Instant end;
};

[[nodiscard]] std::string encode_guarded_leases(const std::vector<GuardedLease>& leases);
/// Skips invalid lines.
[[nodiscard]] std::vector<GuardedLease> decode_guarded_leases(std::string_view message);

/// Renews all leases of the previous round at once, which are those that end at `from`.
struct LeaseExtension {
  Instant from, to;
};
/// The first byte of a guard that understands a LeaseExtension. An older guard sends 0.
constexpr char guard_with_extensions = 1;

[[nodiscard]] std::string encode_lease_extension(const LeaseExtension& extension);
/// Returns nothing for any other message.
[[nodiscard]] std::optional<LeaseExtension> decode_lease_extension(std::string_view message);

/// The message that tells the guard what to do when its node is cut off.
struct CutOffMessage {
  CutOffRule rule;
  std::string membership_socket;
};

[[nodiscard]] std::string encode_cut_off_message(const CutOffMessage& message);
/// Returns nothing for any other message.
[[nodiscard]] std::optional<CutOffMessage> decode_cut_off_message(std::string_view text);

}  // namespace relevo::lease
