// Prepares a lab host for systemd and boots it. The devices and targets follow systemd's "Container Interface".
#include "cli/lab/booting.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <filesystem>

#include "cli/lab/enter.hpp"
#include "cli/support/self.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

namespace fs = std::filesystem;

constexpr const char* systemd = "/lib/systemd/systemd";
constexpr const char* units = "/etc/systemd/system/";

/// Returns the machine's cgroup v2 mount point, in the hybrid or the unified layout, or an empty string.
std::string cgroup_mount() {
  for (const auto* path : {"/sys/fs/cgroup/unified", "/sys/fs/cgroup"})
    if (io::file_exists(std::string(path) + "/cgroup.procs")) return path;
  return {};
}

std::string cgroup_of(const std::string& lab) { return cgroup_mount() + "/relevo-lab-" + lab; }

Status mount_at(const char* what, const char* type, const std::string& where, unsigned long flags,
                const char* options) {
  if (::mount(what, where.c_str(), type, flags, options) == 0) return {};
  return fail(msg::general::context(where, io::errno_text(errno)));
}

/// Mounts a minimal /dev, so that the lab host cannot access the machine's terminals and disks.
Status make_devices() {
  struct Device {
    const char* name;
    unsigned major, minor;
  };
  constexpr std::array<Device, 6> devices = {
      {{"null", 1, 3}, {"zero", 1, 5}, {"full", 1, 7}, {"random", 1, 8}, {"urandom", 1, 9}, {"tty", 5, 0}}};
  if (auto done = mount_at("tmpfs", "tmpfs", "/dev", MS_NOSUID, "mode=755"); !done) return done;
  const auto mask = ::umask(0);
  for (const auto& device : devices)
    if (::mknod(fmt::format("/dev/{}", device.name).c_str(), S_IFCHR | 0666, makedev(device.major, device.minor)) != 0)
      return fail(msg::general::context(fmt::format("/dev/{}", device.name), io::errno_text(errno)));
  ::umask(mask);
  std::error_code error;
  for (const auto* directory : {"/dev/pts", "/dev/shm"}) fs::create_directory(directory, error);
  fs::create_symlink("pts/ptmx", "/dev/ptmx", error);
  fs::create_symlink("null", "/dev/console", error);
  fs::create_symlink("/proc/self/fd", "/dev/fd", error);
  if (auto done = mount_at("devpts", "devpts", "/dev/pts", 0, "newinstance,ptmxmode=0666"); !done) return done;
  return mount_at("tmpfs", "tmpfs", "/dev/shm", MS_NOSUID | MS_NODEV, "mode=1777");
}

/// Returns the installed unit file. In a build tree, it fills in the template from the source tree instead.
Result<std::string> unit_text(const std::string& name) {
  const auto programs = fs::path(io::installation().daemons);
  if (auto text = io::read_file((programs.parent_path() / "lib/systemd/system" / name).string())) return text;
  const auto source = programs.parent_path().parent_path().parent_path();
  auto text = io::read_file((source / "packaging/systemd" / (name + ".in")).string());
  if (!text) return text;
  for (const auto& [word, value] :
       {std::pair{"@SBINDIR@", programs}, {"@BINDIR@", programs}, {"@DOCDIR@", source / "docs"}})
    for (auto at = text->find(word); at != std::string::npos; at = text->find(word, at))
      text->replace(at, std::string_view(word).size(), value.string());
  return text;
}

Status write_unit(const std::string& name, const std::string& text) {
  const auto path = units + name;
  if (auto made = io::make_directories(fs::path(path).parent_path().string(), 0755); !made) return made;
  return io::write_file_durably(path, text, 0644);
}

/// Replaces the units in /etc with Relevo's units and minimal targets, so that none of the machine's services start.
Status write_units() {
  std::error_code error;
  fs::remove_all(units, error);
  for (const auto* target : {"sysinit.target", "local-fs.target"})
    if (auto done = write_unit(target, "[Unit]\nDefaultDependencies=no\n"); !done) return done;
  if (auto done =
          write_unit("default.target",
                     "[Unit]\nRequires=basic.target\nWants=multi-user.target\nAfter=basic.target multi-user.target\n");
      !done)
    return done;
  for (const auto* name : {"getty.target", "systemd-logind.service"})
    fs::create_symlink("/dev/null", std::string(units) + name, error);
  // The generator would turn the machine's SysV init scripts into units and start the enabled ones.
  const fs::path generators = "/etc/systemd/system-generators";
  fs::create_directories(generators, error);
  fs::create_symlink("/dev/null", generators / "systemd-sysv-generator", error);
  const bool has_hostd = io::file_exists(io::installation().daemons + "/relevo-hostd");  // it has its own package
  for (const std::string unit :
       {"relevo-membershipd", "relevo-stop-propagation", "relevo-resmgrd", "relevo-hostd-helper", "relevo-hostd"}) {
    if (unit.starts_with("relevo-hostd") && !has_hostd) continue;
    const auto name = unit + ".service";
    const auto text = unit_text(name);
    if (!text) return pass(text.error());
    if (auto done = write_unit(name, *text); !done) return done;
    // The programs may be in a build tree in a home directory. They must stay visible, even after dropping root.
    std::string drop_in = "[Service]\nProtectHome=no\nPrivateTmp=no\n";
    if (unit == "relevo-hostd") {
      // The daemon starts as root and switches to its user. With User=root, systemd 257 would take CAP_SETUID from it.
      drop_in += "User=\nCapabilityBoundingSet=CAP_SETUID CAP_SETGID CAP_CHOWN CAP_FOWNER CAP_DAC_OVERRIDE\n";
      // systemd would give a StateDirectory and its files to root at each start, and the daemon could not read them.
      const auto state = io::Root{}.hostd_dir();
      if (auto made = io::make_directories(state, 0700); !made) return made;
      drop_in += fmt::format("StateDirectory=\nReadWritePaths={}\n", state);
    }
    if (auto done = write_unit(name + ".d/lab.conf", drop_in); !done) return done;
  }
  for (const auto* name : {"relevo-witness.socket", "relevo-witness@.service", "relevo-files@.service"}) {
    const auto text = unit_text(name);
    if (!text) return pass(text.error());
    if (auto done = write_unit(name, *text); !done) return done;
  }
  fs::create_directories(std::string(units) + "multi-user.target.wants", error);
  fs::create_symlink("../relevo-hostd.service", std::string(units) + "multi-user.target.wants/relevo-hostd.service",
                     error);
  return {};
}

}  // namespace

bool boots_systemd(const Lab& lab, const Host& host) { return lab.systemd && host.role == Host::Role::node; }

Status enter_cgroup(const Lab& lab, const Host& host) {
  if (!io::file_exists(systemd)) return fail(ErrorKind::unsupported, msg::lab::systemd_not_installed(systemd));
  if (cgroup_mount().empty()) return fail(ErrorKind::unsupported, msg::lab::cgroup_v2_missing());
  const auto group = cgroup_of(lab.name) + "/" + host.name;
  if (auto made = io::make_directories(group, 0755); !made) return made;
  const io::Fd file(::open((group + "/cgroup.procs").c_str(), O_WRONLY | O_CLOEXEC));
  if (!file.valid() || ::write(file.get(), "0", 1) != 1)
    return fail(msg::general::context(group, io::errno_text(errno)));
  return ::unshare(CLONE_NEWCGROUP) == 0 ? Status{} : fail(msg::lab::cgroup_namespace_failed(io::errno_text(errno)));
}

Status prepare_boot(const Host& host) {
  if (auto done = make_devices(); !done) return done;
  if (auto done = mount_at("cgroup2", "cgroup2", "/sys/fs/cgroup", 0, nullptr); !done) return done;
  if (auto done = mount_at("/proc/sys", nullptr, "/proc/sys", MS_BIND, nullptr); !done) return done;
  if (auto done = mount_at(nullptr, nullptr, "/proc/sys", MS_REMOUNT | MS_BIND | MS_RDONLY, nullptr); !done)
    return done;
  // The units are written only at the first boot, so that units which are enabled later stay enabled.
  if (io::file_exists(std::string(units) + "relevo-membershipd.service.d/lab.conf")) return {};
  auto number = fmt::format("{:0>32x}", host.octet);
  if (auto done = io::write_file_durably("/etc/machine-id", number + "\n", 0444); !done) return done;
  return write_units();
}

void boot() {
  // Drop the capabilities that could affect the underlying machine.
  for (const int capability : {CAP_SYS_MODULE, CAP_SYS_TIME, CAP_SYS_RAWIO, CAP_MKNOD, CAP_SYS_PTRACE})
    ::prctl(PR_CAPBSET_DROP, capability);
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  (void)io::exec_program({.path = systemd,
                          .arguments = {"--unit=default.target", "--log-target=journal", "--show-status=no"},
                          .inherit_environment = false,
                          .environment = {{"container", "relevo-lab"}, {"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}}});
  ::_exit(127);
}

Status wait_for_boot(const Lab& lab, const Host& host) {
  UserMessage state;
  const auto is_up = [&] {
    const auto answer = capture_in(lab, host, {"systemctl", "is-system-running"}, std::chrono::seconds(5));
    const auto output = answer ? trim(answer->out) : std::string_view();
    state = answer ? verbatim(output) : answer.error().reason;
    return output == "running" || output == "degraded";
  };
  if (wait_until(is_up, std::chrono::seconds(60), std::chrono::milliseconds(100))) return {};
  return fail(ErrorKind::timeout, msg::lab::boot_timed_out(host.name, state));
}

void remove_cgroups(const std::string& lab) {
  if (cgroup_mount().empty()) return;
  std::error_code error;
  std::vector<fs::path> groups = {cgroup_of(lab)};
  for (const auto& entry : fs::recursive_directory_iterator(groups.front(), error))
    if (entry.is_directory(error)) groups.push_back(entry.path());
  for (auto group = groups.rbegin(); group != groups.rend(); ++group) ::rmdir(group->c_str());
}

}  // namespace relevo::cli::lab
