// The ioctls of the kernel's watchdog API, and the equivalent requests on the lab's socket; see device.hpp.
#include "common/watchdog/io/device.hpp"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <filesystem>
#include <optional>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {
namespace {

using std::chrono::seconds;

/// No known driver has a longer minimum timeout.
constexpr seconds longest_minimum{120};

std::string read_trimmed(const std::string& path) { return std::string(trim(io::read_file(path).value_or(""))); }

/// Returns the sysfs directory of a watchdog, or nothing if the file is not a watchdog.
std::optional<std::string> sysfs_directory(const io::Root& root, const struct stat& file) {
  const auto watchdogs = root.prefix + "/sys/class/watchdog";
  auto first = watchdogs + "/watchdog0";
  if (S_ISSOCK(file.st_mode) && io::file_exists(first + "/identity")) return first;
  if (!S_ISCHR(file.st_mode)) return std::nullopt;
  const auto number = fmt::format("{}:{}", major(file.st_rdev), minor(file.st_rdev));
  if (number == "10:130") return first;  // /dev/watchdog
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(watchdogs, ignored))
    if (read_trimmed(entry.path() / "dev") == number) return entry.path().string();
  return std::nullopt;
}

/// Returns whether the driver has WDIOF_ALARMONLY. Older kernels do not publish the flags, so Intel AMT is named.
bool is_alarm_only(const std::string& directory, const std::string& driver) {
  const auto text = read_trimmed(directory + "/options");
  unsigned options = 0;
  if (text.starts_with("0x")) std::from_chars(text.data() + 2, text.data() + text.size(), options, 16);
  return (options & WDIOF_ALARMONLY) != 0 || driver == "iamt_wdt";
}

/// Returns an invalid descriptor and sets errno after a failure.
io::Fd connect_to_lab(const std::string& path) {
  const auto address = io::unix_path(path);
  io::Fd fd(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0));
  const timeval limit{2, 0};
  ::setsockopt(fd.get(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
  if (!address || ::connect(fd.get(), address->get(), sizeof address->address) != 0) return {};
  return fd;
}

}  // namespace

bool is_virtual_machine(const io::Root& root) {
  if (read_trimmed(root.prefix + "/proc/cpuinfo").find(" hypervisor") != std::string::npos) return true;
  for (const auto* path : {"/sys/hypervisor/type", "/proc/device-tree/hypervisor/compatible", "/proc/sysinfo",
                           "/proc/device-tree/ibm,partition-name", "/sys/firmware/qemu_fw_cfg/rev"})
    if (io::file_exists(root.prefix + path)) return true;
  // Only x86 processors have the flag above.
  const auto model = read_trimmed(root.prefix + "/sys/class/dmi/id/sys_vendor") +
                     read_trimmed(root.prefix + "/sys/class/dmi/id/product_name");
  return std::ranges::any_of(std::array{"QEMU", "KVM", "VMware", "Virtual", "Amazon EC2", "Google", "OpenStack"},
                             [&](const char* name) { return model.find(name) != std::string::npos; });
}

Result<DeviceInfo> inspect_device(const io::Root& root, const std::string& path) {
  struct stat file{};
  if (::stat((root.prefix + path).c_str(), &file) != 0)
    return fail(ErrorKind::not_found, msg::watchdog::device_missing(path, io::errno_text(errno)));
  const auto directory = sysfs_directory(root, file);
  if (!directory) return fail(ErrorKind::invalid, msg::watchdog::not_a_watchdog(path));
  DeviceInfo info;
  info.driver = read_trimmed(*directory + "/identity");
  if (is_alarm_only(*directory, info.driver)) return fail(ErrorKind::invalid, msg::watchdog::alarm_only(path));
  info.nowayout = read_trimmed(*directory + "/nowayout") == "1";
  const bool may_be_software = info.driver.empty() || info.driver == "Software Watchdog" || S_ISSOCK(file.st_mode);
  if (!may_be_software && !is_virtual_machine(root)) info.grade = Grade::hardware;
  return info;
}

Device::Device(io::Fd fd, std::string path) : fd_(std::move(fd)), path_(std::move(path)) {
  struct stat file{};
  simulated_ = ::fstat(fd_.get(), &file) == 0 && S_ISSOCK(file.st_mode);
}

Result<Device> Device::open(const io::Root& root, const std::string& path) {
  if (const auto info = inspect_device(root, path); !info) return pass(info.error());
  const auto file = root.prefix + path;
  std::error_code ignored;
  auto fd = std::filesystem::is_socket(file, ignored) ? connect_to_lab(file)
                                                      : io::Fd(::open(file.c_str(), O_WRONLY | O_CLOEXEC));
  if (!fd.valid() && errno == EBUSY) return fail(ErrorKind::exists, msg::watchdog::device_busy(path));
  if (!fd.valid()) return fail(msg::watchdog::device_error(path, io::errno_text(errno)));
  Device device(std::move(fd), path);
  if (!device.simulated_) return device;
  const auto greeting = device.receive();
  if (!greeting) return pass(greeting.error());
  if (*greeting != "ok") return fail(ErrorKind::exists, msg::watchdog::device_busy(path));
  return device;
}

Result<Granted> Device::negotiate(seconds wanted) {
  if (watchdog_info support{};
      !simulated_ && ::ioctl(fd_.get(), WDIOC_GETSUPPORT, &support) == 0 && (support.options & WDIOF_ALARMONLY) != 0)
    return fail(ErrorKind::invalid, msg::watchdog::alarm_only(path_));
  // hpwdt would panic the host 9 s before its timeout. Drivers without a pretimeout reject the call.
  if (int none = 0; !simulated_) ::ioctl(fd_.get(), WDIOC_SETPRETIMEOUT, &none);
  // Most drivers reject a timeout below their minimum. Others round it up or down.
  for (auto request = wanted; request <= std::max(wanted + 1s, longest_minimum); ++request) {
    const auto timeout = set_timeout(request);
    if (!timeout && simulated_) return pass(timeout.error());
    if (!timeout || *timeout < wanted) continue;
    const auto shorter = *timeout > 1s ? set_timeout(*timeout - 1s).value_or(*timeout) : *timeout;
    if (const auto restored = feed(*timeout); !restored) return pass(restored.error());
    return Granted{*timeout, shorter};
  }
  // A driver with a fixed timeout rejects every request.
  int fixed = 0;
  if (::ioctl(fd_.get(), WDIOC_GETTIMEOUT, &fixed) != 0 || seconds(fixed) < wanted)
    return fail(ErrorKind::invalid, msg::watchdog::timeout_refused(path_, wanted.count()));
  timeout_ = seconds(fixed);
  return Granted{timeout_, timeout_};
}

Status Device::feed(seconds timeout) {
  if (int current = 0; timeout_ == 0s && !simulated_ && ::ioctl(fd_.get(), WDIOC_GETTIMEOUT, &current) == 0)
    timeout_ = seconds(current);
  if (timeout == timeout_) return keep_alive();
  const auto granted = set_timeout(timeout);
  if (!granted) return pass(granted.error());
  if (*granted != timeout) return fail(msg::watchdog::timeout_refused(path_, timeout.count()));
  return {};
}

Status Device::keep_alive() {
  if (simulated_) return send("feed");
  // Every driver supports a write, but WDIOC_KEEPALIVE is optional.
  if (::write(fd_.get(), "", 1) != 1) return pass(system_error());
  return {};
}

Status Device::disarm() {
  if (simulated_) {
    const auto reply = ask("disarm");
    if (!reply) return pass(reply.error());
    if (*reply != "ok") return fail(ErrorKind::unsupported, msg::watchdog::cannot_stop(path_));
  } else {
    // The magic character alone would not reveal nowayout.
    int option = WDIOS_DISABLECARD;
    if (::ioctl(fd_.get(), WDIOC_SETOPTIONS, &option) != 0)
      return fail(ErrorKind::unsupported, msg::watchdog::cannot_stop(path_));
    if (::write(fd_.get(), "V", 1) != 1) return pass(system_error());
  }
  fd_.reset();
  return {};
}

Status Device::simulate_reset(bool power_off) { return send(power_off ? "off" : "reset"); }

Result<seconds> Device::set_timeout(seconds wanted) {
  if (simulated_) {
    const auto reply = ask(fmt::format("timeout {}", wanted.count()));
    if (!reply) return pass(reply.error());
    const auto granted = reply->starts_with("ok ") ? parse_int(reply->substr(3)) : std::nullopt;
    if (!granted) return fail(msg::watchdog::device_error(path_, *reply));
    return timeout_ = seconds(*granted);
  }
  auto value = static_cast<int>(wanted.count());
  if (::ioctl(fd_.get(), WDIOC_SETTIMEOUT, &value) != 0 || ::ioctl(fd_.get(), WDIOC_GETTIMEOUT, &value) != 0)
    return pass(system_error());
  return timeout_ = seconds(value);
}

Status Device::send(std::string_view request) {
  if (::send(fd_.get(), request.data(), request.size(), MSG_NOSIGNAL | MSG_DONTWAIT) < 0) return pass(system_error());
  return {};
}

Result<std::string> Device::receive() {
  std::array<char, 64> reply{};
  const auto size = TEMP_FAILURE_RETRY(::recv(fd_.get(), reply.data(), reply.size(), 0));
  if (size < 0) return pass(system_error());
  return std::string(reply.data(), static_cast<std::size_t>(size));
}

Result<std::string> Device::ask(std::string_view request) {
  // An earlier process may have died before it read its reply.
  for (char stale = 0; ::recv(fd_.get(), &stale, 1, MSG_DONTWAIT) > 0;) {
  }
  if (const auto sent = send(request); !sent) return pass(sent.error());
  return receive();
}

Error Device::system_error() const { return Error(msg::watchdog::device_error(path_, io::errno_text(errno))); }

}  // namespace relevo::watchdog
