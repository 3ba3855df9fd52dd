// Covers directories of the machine with private copies that leave out the watchdogs.
#include "cli/lab/host_devices.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <linux/major.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <string>

#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::lab {
namespace {

namespace fs = std::filesystem;

/// The host gets nodes for this many loop devices, so that it can use those that are created after it has booted.
constexpr unsigned loop_device_nodes = 256;

Status device_status(bool succeeded, std::string_view path) {
  if (succeeded) return {};
  return fail(msg::general::context(path, io::errno_text(errno)));
}

Status mount_empty_directory(const std::string& path) {
  return device_status(::mount("tmpfs", path.c_str(), "tmpfs", MS_NOSUID, "mode=755") == 0, path);
}

/// Makes `source` available at `target`. A user namespace cannot create devices, so they are bound there.
Status copy_entry(const fs::directory_entry& source, const std::string& target) {
  std::error_code error;
  if (source.is_symlink(error)) {
    fs::copy_symlink(source.path(), target, error);
    return {};
  }
  struct stat info{};
  const bool is_device = ::stat(source.path().c_str(), &info) == 0 && (S_ISCHR(info.st_mode) || S_ISBLK(info.st_mode));
  if (is_device && ::mknod(target.c_str(), info.st_mode, info.st_rdev) == 0)
    return device_status(
        ::chown(target.c_str(), info.st_uid, info.st_gid) == 0 && ::chmod(target.c_str(), info.st_mode) == 0, target);
  const int created = source.is_directory(error) ? ::mkdir(target.c_str(), 0755) : ::mknod(target.c_str(), S_IFREG, 0);
  const bool is_bound =
      created == 0 && ::mount(source.path().c_str(), target.c_str(), nullptr, MS_BIND | MS_REC, nullptr) == 0;
  return device_status(is_bound || errno == ENOENT, target);  // the device may have been removed meanwhile
}

/// Covers `directory` with a copy that lacks the entries whose names start with "watchdog".
Status copy_without_watchdogs(const std::string& directory) {
  const io::Fd original(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!original.valid()) return device_status(false, directory);
  if (auto done = mount_empty_directory(directory); !done) return done;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(fmt::format("/proc/self/fd/{}", original.get()), error)) {
    const auto name = entry.path().filename().string();
    if (name.starts_with("watchdog")) continue;
    if (auto done = copy_entry(entry, fmt::format("{}/{}", directory, name)); !done) return done;
  }
  return device_status(!error, directory);
}

/// Gives the host its own pseudo-terminals if /dev/ptmx does not work, as in a user namespace.
void repair_pseudo_terminals() {
  if (io::Fd(::open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)).valid()) return;
  if (::mount("devpts", "/dev/pts", "devpts", 0, "newinstance,ptmxmode=0666") == 0)
    ::mount("/dev/pts/ptmx", "/dev/ptmx", nullptr, MS_BIND, nullptr);
}

}  // namespace

Status mount_private_devices() {
  if (auto done = copy_without_watchdogs("/dev"); !done) return done;
  repair_pseudo_terminals();
  // This fails for the nodes that exist, and in a user namespace.
  for (unsigned number = 0; number < loop_device_nodes; ++number)
    ::mknod(fmt::format("/dev/loop{}", number).c_str(), S_IFBLK | 0600, makedev(LOOP_MAJOR, number));
  return {};
}

Status mount_private_device_classes() {
  if (auto done = copy_without_watchdogs("/sys/class"); !done) return done;
  // With the DMI table of the machine, a lab on a cloud instance would count as a cloud.
  if (io::file_exists("/sys/class/dmi"))
    if (auto done = mount_empty_directory("/sys/class/dmi"); !done) return done;
  if (auto done = io::make_directories("/sys/class/dmi/id", 0755); !done) return done;
  return io::make_directories("/sys/class/watchdog", 0755);
}

Status create_disk_nodes(const std::vector<dev_t>& devices) {
  for (std::size_t i = 0; i < devices.size(); ++i) {
    const auto path = fmt::format("/dev/lab-disk{}", i + 1);
    if (::mknod(path.c_str(), S_IFBLK | 0600, devices[i]) != 0) return device_status(false, path);
  }
  return {};
}

Status forbid_module_loading() {
  return device_status(::prctl(PR_CAPBSET_READ, CAP_SYS_MODULE) == 0 || ::prctl(PR_CAPBSET_DROP, CAP_SYS_MODULE) == 0,
                       "CAP_SYS_MODULE");
}

}  // namespace relevo::cli::lab
