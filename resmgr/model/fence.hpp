// The fence request and the fence history record, as the daemon and the command line tools exchange them.
#pragma once

#include <chrono>
#include <string>

#include "common/base/time.hpp"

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
};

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
  bool operator==(const Fence&) const = default;
};

}  // namespace relevo::model
