// Reads the reboot flags of the distributions, the times of installation, and the memory maps of the processes.
#include "cli/commands/update/restart_needs.hpp"

#include <sys/stat.h>
#include <sys/sysinfo.h>

#include <algorithm>
#include <filesystem>

#include "cli/commands/update/run_to_end.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"

namespace relevo::cli::update {
namespace {

std::int64_t boot_time() {
  struct sysinfo system{};
  ::sysinfo(&system);
  return io::local_now().at.seconds - system.uptime;
}

/// Debian creates /run/reboot-required for a new kernel only if unattended-upgrades is installed.
bool has_kernel_newer_than_boot() {
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator("/boot", ignored)) {
    const auto name = entry.path().filename().string();
    struct stat file{};
    if ((name.starts_with("vmlinu") || name.starts_with("Image")) && ::stat(entry.path().c_str(), &file) == 0 &&
        file.st_ctime > boot_time())
      return true;
  }
  return false;
}

/// RHEL has no reboot flag, and `needs-restarting` is in an optional package. Without it, the RPM database gives the
/// same answer.
bool has_core_rpm_newer_than_boot() {
  if (const auto answer = run_to_end("needs-restarting", {"-r"}); answer.started) return answer.exit_code == 1;
  // rpm fails if one of the packages is not installed, but still prints the others.
  const auto times = run_to_end("rpm", {"--query", "--queryformat", "%{INSTALLTIME}\\n", "glibc", "systemd", "dbus",
                                        "dbus-broker", "dbus-daemon", "linux-firmware"});
  return std::ranges::any_of(split(times.out, '\n'),
                             [](const std::string& line) { return parse_int(line).value_or(0) > boot_time(); });
}

}  // namespace

bool needs_reboot() {
  return io::file_exists("/run/reboot-required") || io::file_exists("/run/reboot-needed") ||
         has_kernel_newer_than_boot() || has_core_rpm_newer_than_boot();
}

OutdatedServices find_outdated_services() {
  OutdatedServices outdated;
  std::error_code ignored;
  for (const auto& process : std::filesystem::directory_iterator("/proc", ignored)) {
    const auto read = [&](const char* name) { return io::read_file((process.path() / name).string()).value_or(""); };
    if (parse_uint(process.path().filename().string()) && maps_replaced_code(read("maps")))
      outdated.add(service_of_process(read("cgroup")));
  }
  return outdated;
}

}  // namespace relevo::cli::update
