// apt, dpkg and RPM use the record locks of fcntl(2).
#include "common/io/package_locks.hpp"

#include <fcntl.h>

#include <algorithm>
#include <array>

#include "common/io/fd.hpp"

namespace relevo::io {
namespace {

constexpr std::array package_database_locks{"/var/lib/dpkg/lock-frontend", "/var/lib/rpm/.rpm.lock",
                                            "/usr/lib/sysimage/rpm/.rpm.lock"};

bool has_write_lock(const char* path) {
  const Fd file(::open(path, O_RDONLY | O_CLOEXEC));
  struct flock lock{};
  lock.l_type = F_RDLCK;
  return file.valid() && ::fcntl(file.get(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

}  // namespace

bool is_package_database_locked() { return std::ranges::any_of(package_database_locks, has_write_lock); }

std::optional<std::string> held_package_lock() {
  for (const auto* path : package_database_locks)
    if (has_write_lock(path)) return path;
  for (const auto* path : {"/var/lib/dpkg/lock", "/var/lib/apt/lists/lock", "/var/cache/apt/archives/lock"})
    if (has_write_lock(path)) return path;
  return std::nullopt;
}

}  // namespace relevo::io
