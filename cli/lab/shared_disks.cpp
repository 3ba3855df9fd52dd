// Attaches loop devices to the files of disk_server.cpp. The lab's directory records each device and its fault.
#include "cli/lab/shared_disks.hpp"

#include <fcntl.h>
#include <linux/loop.h>
#include <sched.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "cli/lab/background_command.hpp"
#include "cli/lab/disk_server.hpp"
#include "cli/lab/namespaces.hpp"
#include "cli/lab/store.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/exit_codes.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

constexpr const char* failed_word = "fails";
constexpr const char* hung_word = "hangs";

/// One node's access to one disk.
struct DiskAttachment {
  const Lab& lab;
  Host host;
  std::uint32_t disk = 0;

  [[nodiscard]] std::string name() const { return fmt::format("{}-disk{}", namespace_of(lab, host), disk); }
  [[nodiscard]] std::string device_file() const { return folder_of(lab.name) + "/" + name() + ".device"; }
  [[nodiscard]] std::string fault_file() const { return folder_of(lab.name) + "/" + name() + ".fault"; }
  [[nodiscard]] std::string fault() const { return io::read_file(fault_file()).value_or(""); }
};

std::vector<DiskAttachment> attachments_of(const Lab& lab) {
  std::vector<DiskAttachment> all;
  for (const auto& host : hosts_of(lab))
    for (std::uint32_t disk = 1; host.role == Host::Role::node && disk <= lab.disks; ++disk)
      all.push_back({lab, host, disk});
  return all;
}

DiskState disk_state(const DiskAttachment& attachment) {
  const auto fault = attachment.fault();
  if (fault != hung_word) return fault.empty() ? DiskState::working : DiskState::failed;
  // A process cannot exit while its I/O hangs, so the I/O fails once the host is going down. An init process that
  // waits for the other processes to exit has already left its mount namespace.
  const auto machine = machine_of(attachment.lab, attachment.host);
  const bool is_on = machine && namespace_id(fmt::format("/proc/{}/ns/mnt", machine->init.pid)) != NamespaceId{0, 0};
  return is_on ? DiskState::hung : DiskState::failed;
}

auto disk_error(std::string_view subject) { return fail(msg::general::context(subject, io::errno_text(errno))); }

/// Creates the FUSE file system and returns its root. It has no mount point, so nothing has to unmount it.
Result<io::Fd> create_fuse_mount(int fuse) {
  const io::Fd context(::fsopen("fuse", FSOPEN_CLOEXEC));
  if (!context.valid()) return disk_error("FUSE");
  const auto descriptor = std::to_string(fuse);
  for (const auto& [name, value] :
       {std::pair{"fd", descriptor.c_str()}, {"rootmode", "40000"}, {"user_id", "0"}, {"group_id", "0"}})
    if (::fsconfig(context.get(), FSCONFIG_SET_STRING, name, value, 0) != 0) return disk_error("FUSE");
  if (::fsconfig(context.get(), FSCONFIG_SET_FLAG, "allow_other", nullptr, 0) != 0 ||
      ::fsconfig(context.get(), FSCONFIG_CMD_CREATE, nullptr, nullptr, 0) != 0)
    return disk_error("FUSE");
  io::Fd root(::fsmount(context.get(), FSMOUNT_CLOEXEC, 0));
  if (!root.valid()) return disk_error("FUSE");
  return root;
}

[[noreturn]] void run_disk_server(const Lab& lab, int fuse) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  std::vector<ServedDisk> disks;
  for (const auto& attachment : attachments_of(lab)) {
    const auto path = fmt::format("{}/shared-disk{}", folder_of(lab.name), attachment.disk);
    disks.push_back({attachment.name(), ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600),
                     [attachment] { return disk_state(attachment); }});
  }
  serve_disks(fuse, disks);
  ::_exit(0);
}

/// Attaches a free loop device and records its path. The device stays attached for as long as it is open.
Result<io::Fd> attach_loop_device(int root, const DiskAttachment& attachment) {
  const io::Fd file(::openat(root, attachment.name().c_str(), O_RDWR | O_CLOEXEC));
  if (!file.valid()) return disk_error(attachment.name());
  const io::Fd control(::open("/dev/loop-control", O_RDWR | O_CLOEXEC));
  loop_config config{};
  config.fd = static_cast<std::uint32_t>(file.get());
  config.info.lo_flags = LO_FLAGS_AUTOCLEAR;
  constexpr int max_attempts = 100;  // another program can take the free device first
  for (int attempt = 1;; ++attempt) {
    const int number = control.valid() ? ::ioctl(control.get(), LOOP_CTL_GET_FREE) : -1;
    if (number < 0) return disk_error("/dev/loop-control");
    const auto path = fmt::format("/dev/loop{}", number);
    io::Fd device(::open(path.c_str(), O_RDWR | O_CLOEXEC));
    if (device.valid() && ::ioctl(device.get(), LOOP_CONFIGURE, &config) == 0) {
      if (::symlink(path.c_str(), attachment.device_file().c_str()) != 0) return disk_error(attachment.device_file());
      return device;
    }
    if (errno != EBUSY || attempt == max_attempts) return disk_error(path);
  }
}

/// Starts the server, and returns the open loop devices. The server is another process, because attaching and closing
/// a device both wait for it.
Result<std::vector<io::Fd>> attach_disks(const Lab& lab) {
  // `relevo lab down` kills all processes in the lab's network namespaces.
  const io::Fd netns(::open(netns_path(switch_namespace(lab)).c_str(), O_RDONLY | O_CLOEXEC));
  if (!netns.valid() || ::setns(netns.get(), CLONE_NEWNET) != 0) return disk_error(switch_namespace(lab));
  io::Fd fuse(::open("/dev/fuse", O_RDWR | O_CLOEXEC));
  if (!fuse.valid()) return disk_error("/dev/fuse");
  auto root = create_fuse_mount(fuse.get());
  if (!root) return pass(root.error());
  const auto server = ::fork();
  if (server < 0) return fail(msg::cli::fork_failed(io::errno_text(errno)));
  if (server == 0) {
    ::close(report_fd);
    root->reset();
    run_disk_server(lab, fuse.get());
  }
  fuse.reset();
  std::vector<io::Fd> devices;
  for (const auto& attachment : attachments_of(lab)) {
    auto device = attach_loop_device(root->get(), attachment);
    if (!device) return pass(device.error());
    devices.push_back(std::move(*device));
  }
  return devices;
}

Command disk_command(const char* name, const char* summary, Usage usage, std::string_view fault) {
  return lab_command(name, summary, std::move(usage),
                     [fault](const Lab& lab, const std::vector<std::string>& words) -> Status {
                       const auto host = find_host(lab, words[0]);
                       if (!host) return pass(host.error());
                       if (lab.disks == 0 || host->role != Host::Role::node)
                         return fail(ErrorKind::not_found, msg::lab::no_shared_disks(host->name));
                       const auto disk = parse_uint(words[1]).value_or(0);
                       if (disk == 0 || disk > lab.disks)
                         return fail(ErrorKind::invalid, msg::lab::unknown_disk(words[1], lab.disks));
                       return io::write_file_durably(
                           DiskAttachment{lab, *host, static_cast<std::uint32_t>(disk)}.fault_file(), fault, 0600);
                     });
}

}  // namespace

Status create_shared_disks(const Lab& lab) {
  if (lab.disks == 0) return {};
  const auto started = start_background_command({"lab", "disk-holder", lab.name});
  if (!started) return fail(ErrorKind::unsupported, msg::lab::shared_disks_failed(started.error().reason));
  return {};
}

int disk_holder_main(const std::vector<std::string>& args) {
  if (args.size() != 1) return exit_usage;
  ::prctl(PR_SET_NAME, "relevo-disks");
  const auto lab = load(args[0]);
  const auto devices = lab ? attach_disks(*lab) : Result<std::vector<io::Fd>>(pass(lab.error()));
  report_and_close(devices ? "ready" : devices.error().message);
  if (!devices) return exit_failed;
  ::wait(nullptr);  // for the server
  return exit_ok;
}

Result<std::vector<dev_t>> shared_disk_devices(const Lab& lab, const Host& host) {
  std::vector<dev_t> devices;
  for (const auto& attachment : attachments_of(lab)) {
    if (attachment.host.name != host.name) continue;
    struct stat device{};
    if (::stat(attachment.device_file().c_str(), &device) != 0) return disk_error(attachment.device_file());
    devices.push_back(device.st_rdev);
  }
  return devices;
}

std::vector<std::string> describe_disk_faults(const Lab& lab) {
  std::vector<std::string> lines;
  for (const auto& attachment : attachments_of(lab))
    if (const auto fault = attachment.fault(); !fault.empty())
      lines.push_back(fmt::format("disk {} {} on {}", attachment.disk, fault, attachment.host.name));
  return lines;
}

CommandTable disk_commands() {
  return {disk_command("disk-fail", "Simulate I/O errors between one node and a shared disk",
                       Usage("NODE DISK", 2, 2,
                             "Simulate I/O errors between one node and a shared disk. Disks are numbered from 1.\n\n"
                             "Example:\n"
                             "  relevo lab disk-fail nodo1 1"),
                       failed_word),
          disk_command("disk-hang", "Simulate hung I/O between one node and a shared disk",
                       Usage("NODE DISK", 2, 2,
                             "Simulate hung I/O between one node and a shared disk. Disks are numbered from 1.\n\n"
                             "Example:\n"
                             "  relevo lab disk-hang nodo1 1"),
                       hung_word),
          disk_command("disk-repair", "Restore a node's access to a shared disk",
                       Usage("NODE DISK", 2, 2,
                             "Restore a node's access to a shared disk. Blocked reads and writes then complete.\n\n"
                             "Example:\n"
                             "  relevo lab disk-repair nodo1 1"),
                       "")};
}

}  // namespace relevo::cli::lab
