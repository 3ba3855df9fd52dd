// The fence request and the fence history record, as the daemon and the command line tools exchange them.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <tuple>

#include "common/base/time.hpp"
#include "common/message/message.hpp"

namespace relevo::model {

/// A request to fence or unfence a node, or to confirm that it is off.
struct FenceOrder {
  std::string node;
  std::string action = "reboot";         ///< "reboot", "off" or "on"
  std::chrono::milliseconds timeout{0};  ///< 0 selects `stonith-timeout`
  std::chrono::milliseconds delay{0};    ///< before the first device; if negative, the devices' delays are skipped too
  std::chrono::milliseconds tolerance{0};  ///< skip the action if it has succeeded within this time
  bool confirm = false;                    ///< an administrator confirms that the node is off; no device is called
  std::string client{};                    ///< the name of the requesting tool
  /// If set, the caller needs only to know that the node is down. Any fence that was requested in the Totem ring with
  /// this sequence number, or in a later one, then takes the place of a new one. An earlier fence never does.
  std::uint64_t since_ring = 0;
};

/// The range of fence numbers that is reserved for each Totem ring.
inline constexpr std::uint64_t fence_numbers_per_ring = 1U << 16U;

enum class FenceState { pending, success, failed };

/// One entry of the fence history. It contains no secret of a device.
struct Fence {
  std::string target, action;
  FenceState state = FenceState::pending;
  std::string client;    ///< the requester: `relevo-resmgrd`, or the name of a tool
  std::string origin;    ///< the node on which the fence was requested
  std::string delegate;  ///< the node that ran the device; empty if none did
  WallTime at;           ///< the time of the outcome, or of the request while the fence is pending
  std::string reason{};  ///< why the fence failed, or otherwise why it was requested
  /// `reason` as a code with arguments, or empty if this node knows only the text. It is not replicated.
  UserMessage typed_reason{};
  /// A later request has a greater number. It is set only in the history that clients get, and not by earlier releases.
  std::uint64_t number = 0;

  /// Returns the reason for display.
  [[nodiscard]] UserMessage reason_message() const { return typed_reason.empty() ? verbatim(reason) : typed_reason; }
  /// Compares the replicated fields, which exclude `typed_reason` and `number`.
  friend bool operator==(const Fence& a, const Fence& b) {
    return std::tie(a.target, a.action, a.state, a.client, a.origin, a.delegate, a.at, a.reason) ==
           std::tie(b.target, b.action, b.state, b.client, b.origin, b.delegate, b.at, b.reason);
  }
};

}  // namespace relevo::model
