// dpkg, apt and RPM lock a file with fcntl(2). dnf and zypper also write their process ID to a file.
#include "cli/diagnosis/trial/package_managers.hpp"

#include <fcntl.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::trial {
namespace {

bool is_locked(const char* path) {
  const io::Fd file(::open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  // A query for a read lock finds only writers.
  struct flock lock{};
  lock.l_type = F_RDLCK;
  return file.valid() && ::fcntl(file.get(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

bool names_running_process(const char* path) {
  const auto pid = parse_uint(trim(io::read_file(path, 64).value_or("")));
  return pid && io::file_exists(fmt::format("/proc/{}", *pid));
}

}  // namespace

bool is_package_manager_running() {
  constexpr std::array locks{"/var/lib/dpkg/lock-frontend", "/var/lib/dpkg/lock", "/var/lib/rpm/.rpm.lock",
                             "/usr/lib/sysimage/rpm/.rpm.lock", "/run/dnf/rpmtransaction.lock"};
  constexpr std::array pid_files{"/var/lib/dnf/rpmdb_lock.pid", "/run/zypp.pid"};
  return std::ranges::any_of(locks, is_locked) || std::ranges::any_of(pid_files, names_running_process);
}

}  // namespace relevo::cli::trial
