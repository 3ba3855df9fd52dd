// Finds the devices of an earlier `relevo fencing setup`, so that another run changes only what differs.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "cli/plans/fencing/devices.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::fencing_plan {

/// A device in the form that the setup writes. The setup never deletes or replaces any other device.
struct ExistingDevice {
  std::string id, node;
  const DeviceType* type = nullptr;
  edit::Pairs parameters{};   ///< without the delay against a fence race
  bool is_stale = false;      ///< its node is not in the cluster
  bool has_location = false;  ///< a location constraint refers to the device
  bool is_disabled = false;
};
using ExistingDevices = std::vector<ExistingDevice>;

/// Returns the devices of the setup. A secret password is not decrypted.
[[nodiscard]] ExistingDevices existing_devices(const cib::Document& document);

/// Returns the nodes that no power or storage device can fence.
[[nodiscard]] std::vector<std::string> nodes_without_device(const cib::Document& document, WallTime now);

/// Returns the nodes to which `--device TYPE` applies, with the settings that need no option or question.
/// These are the nodes that have a device of this type or none. If there are no such nodes, the type replaces that of
/// the existing devices. A new node gets the settings that the other devices share.
[[nodiscard]] std::vector<Access> known_access(const DeviceType& type, const ExistingDevices& existing,
                                               const std::vector<std::string>& without_device, const Hosts& hosts);

/// Returns the names of the parameters that the setup would change. The name `agent` stands for another type.
[[nodiscard]] std::vector<std::string> differences(const ExistingDevice& device, const Devices& devices,
                                                   const Access& access);

/// Returns the nodes whose device a revert must not restore while fencing is enabled. A fence of their previous machine
/// could succeed while the node keeps running. The new machine of `disproved_node` is known to be wrong, and
/// those of the `tested` nodes are known to be right.
[[nodiscard]] std::set<std::string> nodes_that_keep_new_machine(const ExistingDevices& existing, const Devices& devices,
                                                                std::string disproved_node,
                                                                const std::set<std::string>& tested = {});

}  // namespace relevo::cli::fencing_plan
