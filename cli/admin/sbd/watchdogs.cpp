// Finds watchdogs in sysfs, and their users in /proc.
#include "cli/admin/sbd/watchdogs.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/sbd_command.hpp"

namespace relevo::cli::sbd_admin {
namespace {

namespace fs = std::filesystem;

/// Lists a directory that may be missing, or may disappear meanwhile.
std::vector<fs::path> entries_of(const fs::path& directory) {
  std::vector<fs::path> paths;
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error))
    paths.push_back(entry->path());
  return paths;
}

fs::path with_device_number(fs::path path) {
  if (path.filename() == "watchdog") path += "0";
  return path;
}

fs::path resolved_watchdog(const io::Root& root, const std::string& path) {
  std::error_code ignored;
  return with_device_number(fs::weakly_canonical(root.prefix + path, ignored));
}

}  // namespace

bool owns_kernel(const io::Root& root) {
  constexpr ino_t initial_pid_namespace = 0xEFFFFFFC;  // PROC_PID_INIT_INO
  struct stat status{};
  return root.prefix.empty() && ::stat("/proc/self/ns/pid", &status) == 0 && status.st_ino == initial_pid_namespace;
}

std::vector<std::string> list_watchdogs(const io::Root& root) {
  std::vector<std::string> paths;
  for (const auto& entry : entries_of(root.prefix + "/sys/class/watchdog"))
    paths.push_back("/dev/" + entry.filename().string());
  // A driver such as ipmi_watchdog provides only /dev/watchdog, and has no entry in sysfs.
  std::error_code ignored;
  if (std::ranges::count(paths, "/dev/watchdog0") == 0 && fs::is_character_file(root.prefix + "/dev/watchdog", ignored))
    paths.emplace_back("/dev/watchdog");
  std::ranges::sort(paths);
  return paths;
}

Result<watchdog::DeviceInfo> describe_watchdog(const io::Root& root, const std::string& path) {
  auto info = watchdog::inspect_device(root, path);
  std::error_code ignored;
  if (info && fs::is_character_file(root.prefix + path, ignored) && !owns_kernel(root))
    return fail(ErrorKind::invalid, msg::sbd_command::watchdog_of_container_host(path));
  return info;
}

bool is_same_watchdog(const io::Root& root, const std::string& first, const std::string& second) {
  return resolved_watchdog(root, first) == resolved_watchdog(root, second);
}

Status check_watchdog_free(const io::Root& root, const std::string& path) {
  const auto device = resolved_watchdog(root, path);
  const auto is_device = [&device](const fs::path& descriptor) {
    std::error_code error;
    return with_device_number(fs::read_symlink(descriptor, error)) == device && !error;
  };
  for (const auto& process : entries_of("/proc")) {
    const auto pid = parse_uint(process.filename().string());
    if (!pid || std::ranges::none_of(entries_of(process / "fd"), is_device)) continue;
    const std::string name(trim(io::read_file(process / "comm", 64).value_or("?")));
    // This process feeds a watchdog that cannot be stopped. It hands the device back to the membership daemon.
    if (name == "relevo-watchdog") continue;
    return fail(ErrorKind::exists, name == "systemd" ? msg::sbd_command::watchdog_held_by_systemd(path)
                                                     : msg::sbd_command::watchdog_held(path, name, *pid));
  }
  return {};
}

Result<std::optional<watchdog::Granted>> probe_watchdog(const io::Root& root, const std::string& path,
                                                        std::chrono::seconds wanted) {
  const auto info = describe_watchdog(root, path);
  if (!info) return pass(info.error());
  if (info->nowayout || info->driver.empty()) return std::nullopt;
  auto device = watchdog::Device::open(root, path);
  if (!device) return pass(device.error());
  const auto granted = device->negotiate(wanted);
  if (const auto stopped = device->disarm(); !stopped) return pass(stopped.error());
  if (!granted) return pass(granted.error());
  return *granted;
}

Error let_watchdog_expire(const io::Root& root, const std::string& path) {
  constexpr std::chrono::seconds timeout{5};
  if (const auto info = describe_watchdog(root, path); !info) return info.error();
  if (const auto unused = check_watchdog_free(root, path); !unused) return unused.error();
  if (owns_kernel(root)) ::sync();
  auto device = watchdog::Device::open(root, path);
  if (!device) return device.error();
  const auto granted = device->negotiate(timeout);
  if (granted) {
    say("The watchdog {} should reset this host in {} s.", path, granted->timeout.count());
    io::blocking_wait(2 * granted->timeout);
  }
  if (const auto stopped = device->disarm(); !stopped) print_warning(stopped.error().reason);
  return granted ? Error(msg::sbd_command::watchdog_test_failed(path)) : granted.error();
}

Status load_softdog(const io::Root& root) {
  if (!owns_kernel(root)) return fail(msg::sbd_command::softdog_in_container());
  // The unit of relevo-hostd does not allow it to load modules itself. modprobe@.service would obey a blacklist.
  const auto loaded = io::file_exists("/run/systemd/system")
                          ? run_tool("systemd-run", {"--quiet", "--wait", "--collect", "modprobe", "softdog"})
                          : run_tool("modprobe", {"softdog"});
  if (!loaded) return in_context(loaded.error(), "softdog");
  if (!wait_until([] { return io::file_exists("/dev/watchdog"); }, 2s))
    return fail(msg::sbd_command::softdog_not_loaded());
  return {};
}

}  // namespace relevo::cli::sbd_admin
