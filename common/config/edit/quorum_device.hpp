// Adds and removes the quorum device in the text of cluster.conf. All other lines, including comments, are preserved.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/section_options.hpp"

namespace relevo::config {

/// The options of a quorum device.
struct DeviceOptions {
  NamedValues device;         ///< for the section `quorum.device`, such as `timeout`
  NamedValues net;            ///< for the section `quorum.device.net`, such as `host`
  std::string model = "net";  ///< also the name of the section for the options in `net`
  NamedValues heuristics{};   ///< for the section `quorum.device.heuristics`
};

/// The result of add_device().
struct AddedDevice {
  std::string text;
  std::vector<std::string> removed;  ///< the deleted options that conflict with a device, such as `two_node: 1`
};

/// Adds the device at the end of the quorum section. `file` is the name for error messages.
/// Errors: a syntax error; exists, if there is a device; not_found, if there is no quorum section.
Result<AddedDevice> add_device(std::string_view text, std::string_view file, const DeviceOptions& options);
/// Adds a witness like add_device(), or changes the existing one. It does not write `check_interval`.
Result<AddedDevice> set_witness(std::string_view text, std::string_view file, const WitnessConfig& witness);
/// Changes the options of the device. An empty value removes an option. Gives the device one vote if the algorithm
/// becomes ffsplit, as corosync-qdevice(8) requires. Errors: a syntax error.
Result<std::string> update_device(std::string_view text, const DeviceOptions& options);
/// Removes the device, and returns the new text. Errors: a syntax error; not_found, if there is no device.
Result<std::string> remove_device(std::string_view text, std::string_view file);

}  // namespace relevo::config
