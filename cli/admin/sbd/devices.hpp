// Initializes the SBD devices of this host, and writes messages to them.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/sbd/format.hpp"

namespace relevo::cli::sbd_admin {

/// How long a command waits for a device before it treats the device as failed.
inline constexpr std::chrono::seconds default_io_timeout{3};

/// The header and the allocated slots of a device.
struct DeviceContent {
  sbd::Header header;
  std::vector<sbd::Slot> slots;
};
/// Reads a device. Errors: timeout, and those of sbd::Disk.
Result<DeviceContent> read_device(const std::string& path, std::chrono::seconds io_timeout = default_io_timeout);

/// Sets `watchdog-timeout`, `allocate-timeout`, `loop-timeout` or `msgwait-timeout` from the text of an argument.
Status set_timeout(sbd::Timeouts& timeouts, const std::string& name, const std::string& value);

/// Fails if a device is in use or too small, or has the signature of a file system, a volume or a partition table.
Status check_unused(const std::vector<std::string>& paths);
/// Writes a new header and empty slots. It writes nothing unless it can open all devices exclusively.
Status initialize_devices(const std::vector<std::string>& paths, const sbd::Timeouts& timeouts);

/// Returns the default name of this host on a device, which is its host name.
[[nodiscard]] std::string local_host_name();

/// Writes a message to the slot of `node` on all devices in parallel, and then waits for msgwait, except after `exit`.
/// It succeeds if a majority of the devices has stored the message, and prints a warning for each other device.
Status send_message(const std::vector<std::string>& paths, const std::string& node, const sbd::Mailbox& message,
                    std::chrono::seconds io_timeout = default_io_timeout);

}  // namespace relevo::cli::sbd_admin
