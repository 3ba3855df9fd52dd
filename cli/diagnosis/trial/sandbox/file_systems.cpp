// docs/internals/trial.md gives the reason for each mount.
#include "cli/diagnosis/trial/sandbox/file_systems.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <array>

#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::trial {
namespace {

constexpr unsigned long inert = MS_NOSUID | MS_NODEV | MS_NOEXEC;

std::string in_scratch(std::string_view name) { return fmt::format("{}/scratch/{}", trial_directory, name); }
std::string in_new_root(std::string_view path) { return in_scratch("root") += path; }
std::string placeholder(std::size_t index) { return fmt::format("/run/relevo-excluded/{}", index); }

bool is_full(int directory) {
  struct statvfs space{};
  return ::fstatvfs(directory, &space) == 0 && (space.f_flag & ST_RDONLY) == 0 &&
         ((space.f_blocks > 0 && space.f_bavail == 0) || (space.f_files > 0 && space.f_favail == 0));
}

}  // namespace

FileSystems::FileSystems(const Setup& setup, relevo::doctor::LocalMounts mounts, const Order& order)
    : setup_(setup), mounts_(std::move(mounts)) {
  // As a slave, this namespace receives the host's unmounts, and sends nothing back.
  setup_.require(::unshare(CLONE_NEWNS) == 0 && ::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0,
                 "mount namespace");
  detach_excluded_mounts();
  // The supervisor enforces the lower limit. A write that merely failed could pass for a defect.
  setup_.mount("tmpfs", in_scratch(""), MS_NODEV, fmt::format("mode=700,size={}", order.memory_limit));
  ::mkdir(in_new_root("").c_str(), 0755);
  for (const auto& mount : mounts_.local) {
    if (mounts_.is_excluded(mount.path) || add_overlay(mount, in_scratch(mount.id))) continue;
    setup_.require(mount.path != "/" && mount.path != "/run", "overlay of " + mount.path);
    mounts_.excluded.push_back(mount.path);
  }
  add_kernel_interfaces();
  setup_.require(::chdir(in_new_root("").c_str()) == 0 && ::syscall(SYS_pivot_root, ".", ".") == 0 &&
                     ::umount2(".", MNT_DETACH) == 0 && ::chdir("/") == 0,
                 "pivot_root");
  // The inherited descriptors refer to the host's device node.
  const io::Fd null(::open("/dev/null", O_RDWR | O_CLOEXEC));
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    setup_.require(::dup2(null.get(), stream) >= 0, "/dev/null");
  add_placeholders();
}

/// The new namespace has a copy of every mount. It must not hold a shared disk while a local one hangs.
void FileSystems::detach_excluded_mounts() const {
  const auto table = parse_mount_table(io::read_file("/proc/self/mountinfo").value_or(""));
  std::multiset<std::string> paths;
  for (const auto& mount : table) {
    const auto is_known = [&](const Mount& one) { return one.path == mount.path; };
    if (std::ranges::none_of(mounts_.local, is_known) && !is_at_or_below(mount.path, "/proc") &&
        !is_at_or_below(mount.path, "/dev"))
      paths.insert(mount.path);
  }
  // In this order, no path leads through an excluded file system.
  for (const auto& path : paths) ::umount2(path.c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
}

bool FileSystems::add_overlay(const Mount& mount, const std::string& layer) {
  const io::Fd lower(::open(mount.path.c_str(), O_PATH | O_CLOEXEC));
  struct stat top{};
  if (::fstat(lower.get(), &top) != 0) return false;
  // Something else may have been mounted there since the table was read. Btrfs and overlays report other numbers.
  if (mount.type != "btrfs" && mount.type != "overlay" &&
      fmt::format("{}:{}", major(top.st_dev), minor(top.st_dev)) != mount.device)
    return false;
  const auto upper = layer + ".upper", work = layer + ".work", target = in_new_root(mount.path);
  const auto copy_owner = [&] {
    return ::chown(upper.c_str(), top.st_uid, top.st_gid) == 0 && ::chmod(upper.c_str(), top.st_mode & 07777U) == 0;
  };
  if (S_ISREG(top.st_mode)) {
    // Container engines mount single files, such as /etc/hosts.
    std::error_code error;
    return std::filesystem::copy_file(mount.path, target, std::filesystem::copy_options::overwrite_existing, error) &&
           ::chown(target.c_str(), top.st_uid, top.st_gid) == 0;
  }
  const auto options = fmt::format("lowerdir=/proc/self/fd/{},upperdir={},workdir={},index=off,redirect_dir=on",
                                   lower.get(), upper, work);
  if (::mkdir(upper.c_str(), 0700) != 0 || ::mkdir(work.c_str(), 0700) != 0 || !copy_owner() ||
      ::mount("overlay", target.c_str(), "overlay", MS_NODEV, options.c_str()) != 0)
    return false;
  overlays_.push_back(mount);
  if (is_full(lower.get())) full_[mount.path] = ::open(upper.c_str(), O_PATH | O_CLOEXEC);
  return true;
}

void FileSystems::add_kernel_interfaces() const {
  const auto bind = [&](const std::string& source, const std::string& path, unsigned long flags) {
    setup_.require(::mount(source.c_str(), path.c_str(), nullptr, MS_BIND, nullptr) == 0 &&
                       ::mount(nullptr, path.c_str(), nullptr, MS_BIND | MS_REMOUNT | flags, nullptr) == 0,
                   path);
  };
  setup_.mount("tmpfs", in_new_root("/dev"), MS_NOSUID, "mode=755,size=4m");
  for (const auto& [name, number] :
       {std::pair("null", makedev(1, 3)), std::pair("zero", makedev(1, 5)), std::pair("full", makedev(1, 7)),
        std::pair("random", makedev(1, 8)), std::pair("urandom", makedev(1, 9)), std::pair("tty", makedev(5, 0))}) {
    const auto path = in_new_root("/dev/") + name;
    if (::mknod(path.c_str(), S_IFCHR, number) == 0 && ::chmod(path.c_str(), 0666) == 0) continue;
    // A host in a container may not create device nodes. On a writable mount, a chmod would change the host's node.
    setup_.require(write_text(path, ""), path);
    bind(std::string("/dev/") + name, path, MS_NOSUID | MS_RDONLY);
  }
  setup_.mount("devpts", in_new_root("/dev/pts"), MS_NOSUID | MS_NOEXEC, "newinstance,ptmxmode=666,mode=620,max=64");
  setup_.require(::symlink("pts/ptmx", in_new_root("/dev/ptmx").c_str()) == 0, "/dev/ptmx");
  setup_.mount("tmpfs", in_new_root("/dev/shm"), MS_NOSUID | MS_NODEV);
  setup_.mount("sysfs", in_new_root("/sys"), inert | MS_RDONLY);
  setup_.mount("cgroup2", in_new_root("/sys/fs/cgroup"), inert);

  // Root keeps its user ID, so the modes of the global files in /proc would let it write them, or change those modes.
  setup_.mount("proc", in_new_root("/proc"), inert);
  for (const auto& entry : entries_of(in_new_root("/proc")))
    if (std::error_code ignored; !parse_uint(entry.filename().string()) && !is_symlink(entry, ignored))
      bind(entry, entry, inert | MS_RDONLY);
  // Here, a process sees only the settings of its own network and user namespaces.
  for (const auto* path : {"/proc/sys/net", "/proc/sys/user"}) bind(in_new_root(path), in_new_root(path), inert);
}

/// A service can start in an empty directory that should have had its data. Each excluded mount point therefore leads
/// through a symbolic link, whose access time reveals any use.
void FileSystems::add_placeholders() const {
  setup_.mount("tmpfs", "/run/relevo-excluded", inert | MS_STRICTATIME, "mode=755,size=1m");
  ::mkdir("/run/relevo-excluded/empty", 0755);
  const auto& paths = mounts_.excluded;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    if (std::ranges::any_of(paths,
                            [&](const auto& other) { return other != paths[i] && is_at_or_below(paths[i], other); }))
      continue;
    // ProtectSystem= looks at these, but no service keeps data there.
    if (is_at_or_below(paths[i], "/boot") || paths[i] == "/efi") continue;
    setup_.put_link(placeholder(i), "empty");
    setup_.put_link(paths[i], placeholder(i));
    const std::array<timespec, 2> never{};
    setup_.require(::utimensat(AT_FDCWD, placeholder(i).c_str(), never.data(), AT_SYMLINK_NOFOLLOW) == 0, paths[i]);
  }
}

void FileSystems::apply_flags() const {
  for (const auto& mount : overlays_) {
    unsigned long flags = MS_BIND | MS_REMOUNT | MS_NODEV;
    for (const auto& [option, flag] :
         std::map<std::string, unsigned long>{{"ro", MS_RDONLY}, {"noexec", MS_NOEXEC}, {"nosuid", MS_NOSUID}})
      if (std::ranges::count(mount.options, option) != 0) flags |= flag;
    setup_.require(::mount(nullptr, mount.path.c_str(), nullptr, flags, nullptr) == 0, "remount " + mount.path);
  }
}

std::string FileSystems::used_excluded_path() const {
  for (std::size_t i = 0; i < mounts_.excluded.size(); ++i)
    if (struct stat link{}; ::lstat(placeholder(i).c_str(), &link) == 0 && link.st_atime != 0)
      return mounts_.excluded[i];
  return {};
}

std::string FileSystems::used_full_path() const {
  for (const auto& [path, upper] : full_)
    if (!entries_of(fmt::format("/proc/self/fd/{}", upper)).empty()) return path;
  return {};
}

}  // namespace relevo::cli::trial
