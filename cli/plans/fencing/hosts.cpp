// Classifies the hosts from the names in their firmware, and compares their disks and watchdogs.
#include "cli/plans/fencing/hosts.hpp"

#include <algorithm>
#include <array>

#include "common/base/address.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::fencing_plan {

Platform platform_of(const Host& host) {
  const auto names = [&](const char* name) { return host.firmware.find(name) != std::string::npos; };
  if (names("VMware")) return Platform::vmware;
  if (names("Proxmox")) return Platform::proxmox;
  // These use KVM too, but their users cannot log in to the hypervisor.
  if (std::ranges::any_of(std::array{"OpenStack", "Google", "DigitalOcean", "Hetzner", "oVirt", "RHEV"}, names))
    return Platform::other_hypervisor;
  if (names("QEMU") || names("KVM")) return Platform::kvm;
  return host.is_virtual ? Platform::other_hypervisor : Platform::physical;
}

const config::Cloud* cloud_of(const Hosts& hosts) {
  for (const auto& [name, host] : hosts)
    if (host.cloud != nullptr) return host.cloud;
  return nullptr;
}

std::string bmc_address_in(std::string_view lan_settings) {
  for (const auto& line : split(lan_settings, '\n')) {
    const auto parts = split(line, ':');
    if (parts.size() != 2 || trim(parts[0]) != "IP Address") continue;
    const std::string address(trim(parts[1]));
    return parse_ip(address) && address != "0.0.0.0" ? address : "";
  }
  return {};
}

std::vector<std::string> common_disks(const Hosts& hosts) {
  if (hosts.empty()) return {};
  const auto& first = hosts.begin()->second.free_disks;
  std::vector<std::string> paths;
  for (const auto& disk : first) {
    const auto has_disk = [&](const auto& host) { return std::ranges::count(host.second.free_disks, disk) != 0; };
    if (std::ranges::all_of(hosts, has_disk)) paths.push_back(disk.first);
  }
  std::ranges::stable_sort(paths, {}, [&](const std::string& path) { return first.at(path); });
  return paths;
}

Watchdog common_watchdog(const Hosts& hosts) {
  auto worst = Watchdog::hardware;
  for (const auto& [name, host] : hosts) worst = std::min(worst, host.watchdog);
  return worst;
}

std::string describe(const Host& host) {
  constexpr std::array platforms{"physical server", "KVM guest", "Proxmox guest", "VMware guest", "virtual machine"};
  constexpr std::array watchdogs{"no watchdog", "no watchdog, but softdog can be loaded",
                                 "software or virtual watchdog", "hardware watchdog"};
  std::vector<std::string> parts{platforms.at(static_cast<std::size_t>(platform_of(host)))};
  if (host.cloud != nullptr)
    parts.front() = std::string(host.cloud->title) + " instance";
  else if (!host.has_bmc)
    parts.emplace_back("no BMC");
  else
    parts.push_back(host.bmc_address.empty() ? "BMC at an unknown address" : "BMC at " + host.bmc_address);
  parts.push_back(host.watchdog_problem.empty() ? watchdogs.at(static_cast<std::size_t>(host.watchdog))
                                                : "unusable watchdog (" + host.watchdog_problem.text() + ")");
  return join(parts, ", ");
}

}  // namespace relevo::cli::fencing_plan
