// The packets that the watchdog cores of two nodes exchange.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// An unanswered request or query is repeated after this time.
inline constexpr Duration retry_interval = 100ms;

/// Identifies a request. The answer returns it, so that only the sender's clock interprets the time.
struct Stamp {
  std::uint64_t incarnation = 0;
  Instant sent{};
  bool operator==(const Stamp&) const = default;
};

/// Asks the receiver to vouch for the sender.
struct VouchRequest {
  Stamp stamp{};
  std::uint64_t rules = 0;           ///< the sender's Voters::rules()
  std::optional<Promise> promise{};  ///< empty if the last promise stays valid
  std::string boot_id{};
  NodeState state{};
  bool operator==(const VouchRequest&) const = default;
};

/// Answers a VouchRequest.
struct Vouch {
  Stamp stamp{};
  std::uint64_t rules = 0;
  RingId ring{};
  bool withdrawal_stored = false;  ///< the request withdrew a promise, and the voucher has stored that durably
  bool operator==(const Vouch&) const = default;
};

/// Asks the receiver to stop vouching for `target`, and to report when it last did.
struct FenceQuery {
  Stamp stamp{};
  NodeId target{};
  FenceAction action = FenceAction::wait;
  std::string boot_id{};  ///< the boot of the target to which `action` applies
  bool operator==(const FenceQuery&) const = default;
};

/// Answers a FenceQuery about another node.
struct SilenceReport {
  Stamp stamp{};
  NodeId target{};
  std::uint64_t rules = 0;
  Duration silence{};  ///< the sender has not vouched for the target for this long
  Promise promise{};
  bool operator==(const SilenceReport&) const = default;
};

/// The answer of the target itself to a FenceQuery, if it holds nothing.
struct IdleReport {
  Stamp stamp{};
  std::string boot_id{};
  bool operator==(const IdleReport&) const = default;
};

/// The index is the type number in a packet, so new types go at the end.
using Message = std::variant<VouchRequest, Vouch, FenceQuery, SilenceReport, IdleReport>;

[[nodiscard]] Bytes encode_packet(const Message& message);
/// Returns nothing for an unknown type or a truncated packet. Appended fields are ignored.
[[nodiscard]] std::optional<Message> decode_packet(BytesView bytes);

/// Convert a promise in a packet or file.
void write_promise(Writer& out, const Promise& promise);
[[nodiscard]] Promise read_promise(Reader& in);

}  // namespace relevo::watchdog
