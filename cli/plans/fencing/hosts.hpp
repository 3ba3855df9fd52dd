// What `relevo fencing setup` knows about the hosts, and what follows from it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/config/cloud.hpp"
#include "common/message/message.hpp"

namespace relevo::cli::fencing_plan {

/// The hardware or hypervisor of a host. A Proxmox guest with the default firmware is detected as `kvm`.
enum class Platform : std::uint8_t { physical, kvm, proxmox, vmware, other_hypervisor };

/// The watchdog that a host can use. A later value is better.
enum class Watchdog : std::uint8_t { none, softdog_available, best_effort, hardware };

/// The findings of one host.
struct Host {
  std::string firmware{};  ///< the vendor and product names in the DMI table
  bool is_virtual = false;
  std::string uuid{};  ///< the DMI product UUID, which libvirt also uses for the domain
  bool has_bmc = false;
  std::string bmc_address{};  ///< empty if the BMC has none, or if ipmitool is missing
  Watchdog watchdog = Watchdog::none;
  UserMessage watchdog_problem{};                     ///< why an existing watchdog cannot be used
  std::map<std::string, std::uint64_t> free_disks{};  ///< the size in bytes, by path in /dev/disk/by-id
  std::vector<std::string> agents{};                  ///< the installed agents of device_types()
  const config::Cloud* cloud = nullptr;
  std::string instance_id{};  ///< the provider's ID of the host, if DMI has it
};

/// The findings by node name.
using Hosts = std::map<std::string, Host>;

[[nodiscard]] Platform platform_of(const Host& host);

/// Returns the provider of the first host that reports one, or null. A host of an earlier release reports none.
[[nodiscard]] const config::Cloud* cloud_of(const Hosts& hosts);

/// Returns the address in the output of `ipmitool lan print`, or an empty string if the BMC has none.
[[nodiscard]] std::string bmc_address_in(std::string_view lan_settings);

/// Returns the disks that are free on every host, with the smallest one first.
/// Cloned virtual machines can have separate disks with the same name, so these are only candidates.
[[nodiscard]] std::vector<std::string> common_disks(const Hosts& hosts);

/// Returns the worst watchdog of all hosts.
[[nodiscard]] Watchdog common_watchdog(const Hosts& hosts);

/// Describes a host in one line, such as `physical server, BMC at 10.0.0.51, hardware watchdog`.
[[nodiscard]] std::string describe(const Host& host);

}  // namespace relevo::cli::fencing_plan
