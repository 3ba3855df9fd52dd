// apt, dpkg and RPM use the record locks of fcntl(2). dnf and zypper also write their process ID to a file.
#include "common/io/package_locks.hpp"

#include <fcntl.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"

namespace relevo::io {
namespace {

constexpr std::array package_database_locks{"/var/lib/dpkg/lock-frontend", "/var/lib/rpm/.rpm.lock",
                                            "/usr/lib/sysimage/rpm/.rpm.lock"};

bool has_write_lock(const char* path) {
  const Fd file(::open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  // A query for a read lock finds only writers.
  struct flock lock{};
  lock.l_type = F_RDLCK;
  return file.valid() && ::fcntl(file.get(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

bool names_running_process(const char* path) {
  const auto pid = parse_uint(trim(read_file(path, 64).value_or("")));
  return pid && file_exists(fmt::format("/proc/{}", *pid));
}

}  // namespace

bool is_package_database_locked() { return std::ranges::any_of(package_database_locks, has_write_lock); }

bool is_package_manager_running() {
  constexpr std::array other_locks{"/var/lib/dpkg/lock", "/run/dnf/rpmtransaction.lock"};
  constexpr std::array pid_files{"/var/lib/dnf/rpmdb_lock.pid", "/run/zypp.pid"};
  return is_package_database_locked() || std::ranges::any_of(other_locks, has_write_lock) ||
         std::ranges::any_of(pid_files, names_running_process);
}

std::optional<std::string> held_package_lock() {
  for (const auto* path : package_database_locks)
    if (has_write_lock(path)) return path;
  for (const auto* path : {"/var/lib/dpkg/lock", "/var/lib/apt/lists/lock", "/var/cache/apt/archives/lock"})
    if (has_write_lock(path)) return path;
  return std::nullopt;
}

}  // namespace relevo::io
