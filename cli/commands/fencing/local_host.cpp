// Reads sysfs and the udev database, and asks the BMC for its address.
#include "cli/commands/fencing/local_host.hpp"

#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>

#include "cli/admin/sbd/cluster.hpp"
#include "cli/admin/sbd/node_report.hpp"
#include "cli/admin/sbd/watchdogs.hpp"
#include "cli/plans/fencing/devices.hpp"
#include "cli/support/dmi.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "resmgr/model/fence_agents.hpp"

namespace relevo::cli::fencing {
namespace {

using fencing_plan::Watchdog;

std::string first_line_of(const std::string& path) { return std::string(trim(io::read_file(path, 4096).value_or(""))); }

std::vector<std::string> names_in(const std::string& directory) {
  std::vector<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error))
    names.push_back(entry->path().filename());
  return names;
}

std::string local_bmc_address() {
  const auto tool = find_tool("ipmitool");
  if (!tool) return {};
  return fencing_plan::bmc_address_in(io::run_and_wait({*tool, {"lan", "print"}, {{"LC_ALL", "C"}}, 10s}).out);
}

/// Returns the size of a whole disk that has no partition, holder or known content, and otherwise 0.
std::uint64_t free_size(dev_t device) {
  const auto number = fmt::format("{}:{}", major(device), minor(device));
  const auto directory = "/sys/dev/block/" + number;
  const auto is_partition = [&](const std::string& name) {
    return io::file_exists(directory + "/" + name + "/partition");
  };
  if (is_partition(".") || std::ranges::any_of(names_in(directory), is_partition) ||
      !names_in(directory + "/holders").empty() || first_line_of(directory + "/ro") == "1" ||
      first_line_of(directory + "/removable") == "1")
    return 0;
  for (const auto& line : split(io::read_file("/run/udev/data/b" + number).value_or(""), '\n'))
    if ((line.starts_with("E:ID_FS_TYPE=") || line.starts_with("E:ID_PART_TABLE_TYPE=")) && !line.ends_with('='))
      return 0;
  return parse_uint(first_line_of(directory + "/size")).value_or(0) * 512;
}

std::map<std::string, std::uint64_t> free_disks() {
  const std::string directory = "/dev/disk/by-id/";
  auto names = names_in(directory);
  std::ranges::sort(names);
  std::map<std::string, std::uint64_t> disks;
  std::set<dev_t> listed;
  // A disk has several names. Those that come first here are the most likely to be the same on every host.
  for (const auto* prefix : {"dm-uuid-mpath-", "wwn-", "nvme-eui.", "scsi-", "virtio-"})
    for (const auto& name : names) {
      struct stat status{};
      if (!name.starts_with(prefix) || ::stat((directory + name).c_str(), &status) != 0 || !S_ISBLK(status.st_mode) ||
          !listed.insert(status.st_rdev).second)
        continue;
      if (const auto size = free_size(status.st_rdev); size > 0) disks[directory + name] = size;
    }
  return disks;
}

void examine_watchdog(const io::Root& root, fencing_plan::Host& host) {
  sbd::Variables without_disks{{"SBD_DEVICE", ""}};
  // The setup ignores the settings that remain from an earlier use of watchdog fencing.
  if (!sbd_admin::is_enabled(root)) without_disks["SBD_WATCHDOG_DEV"] = sbd::Config{}.watchdog_device;
  const auto report = sbd_admin::inspect_local_node(root, without_disks, sbd_admin::Inspection::unused);
  if (report.lacks_watchdog)
    host.watchdog = sbd_admin::owns_kernel(root) ? Watchdog::softdog_available : Watchdog::none;
  else if (!report.problem.empty())
    host.watchdog_problem = report.problem;
  else if (!report.settings().watchdog_device.empty())
    host.watchdog = report.grade == watchdog::Grade::hardware ? Watchdog::hardware : Watchdog::best_effort;
}

}  // namespace

fencing_plan::Host examine_local_host(const io::Root& root) {
  fencing_plan::Host host;
  for (const auto* name : {"sys_vendor", "product_name", "bios_vendor"}) host.firmware += read_dmi(root, name) + " ";
  host.is_virtual = watchdog::is_virtual_machine(root);
  host.uuid = read_dmi(root, "product_uuid");
  host.cloud = local_cloud(root);
  if (host.cloud != nullptr && !host.cloud->instance_id_file.empty())
    host.instance_id = to_lower(read_dmi(root, host.cloud->instance_id_file));
  // Firmware fills an unused field with words such as "Not Specified".
  if (host.instance_id.find(' ') != std::string::npos) host.instance_id.clear();
  // The firmware describes a BMC in a table of type 38, also if no IPMI driver is loaded.
  host.has_bmc = std::ranges::any_of(std::array{"/dev/ipmi0", "/sys/firmware/dmi/entries/38-0"}, io::file_exists);
  if (host.has_bmc) host.bmc_address = local_bmc_address();
  examine_watchdog(root, host);
  host.free_disks = free_disks();
  for (const auto& type : fencing_plan::device_types())
    if (std::ranges::any_of(model::fence_agent_dirs, [&](const char* directory) {
          return io::file_exists(fmt::format("{}/{}", directory, type.agent));
        }))
      host.agents.emplace_back(type.agent);
  return host;
}

}  // namespace relevo::cli::fencing
