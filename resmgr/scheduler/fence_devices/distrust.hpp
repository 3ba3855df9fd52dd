// The fence devices that have reported a running node as off (rule P10 in docs/internals/safety.md).
// The controller publishes them in the status section, where the fencer and the tools read them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::fencer {

/// One device, as it was configured when its answer about one node was examined.
struct DeviceUse {
  std::string device, target;
  std::string digest;  ///< see device_digest()
  bool operator==(const DeviceUse&) const = default;
};

/// Returns a digest of the device's agent and parameters. It is empty if there is no such device.
[[nodiscard]] std::string device_digest(const cib::Document& document, std::string_view device);

/// Returns the published devices whose parameters have not changed since they were distrusted.
[[nodiscard]] std::vector<DeviceUse> distrusted_devices(const cib::Document& document);

/// Publishes the list in the `node_state` of the DC, and removes it from the others. Returns whether the CIB changed.
///
/// The target's own `node_state` cannot hold it, because a node that has not been seen since the start has none.
bool publish_distrust(cib::Document& document, std::string_view dc_uuid, const std::vector<DeviceUse>& devices);

}  // namespace relevo::fencer
