// The watchdog of this host; see local_watchdog.hpp.
#include "membership/watchdog/host/local_watchdog.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/reboot.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <tuple>
#include <utility>
#include "common/io/blocking_wait.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/watchdog.hpp"
#include "membership/watchdog/host/load_record.hpp"
#include "membership/watchdog/records.hpp"

namespace relevo::watchdog {

namespace {

/// The driver has this long to extend its timeout for a crash dump.
constexpr Duration crash_delay = 50ms;
/// The process that crashes the kernel has this long to start. The watchdog still covers that wait.
constexpr Duration crash_start_timeout = 200ms;

Status last_error() { return fail(msg::watchdog::self_fence_failed(io::errno_text(errno))); }

io::Fd open_sysrq() { return io::Fd(::open("/proc/sysrq-trigger", O_WRONLY | O_CLOEXEC)); }

Status trigger_sysrq(sbd::TimeoutAction action) {
  const char* key = "b";
  if (action == sbd::TimeoutAction::off) key = "o";
  if (action == sbd::TimeoutAction::crashdump) key = "c";
  const auto trigger = open_sysrq();
  return trigger.valid() && ::write(trigger.get(), key, 1) == 1 ? Status{} : last_error();
}

/// Starts a process that crashes the kernel shortly, even if this one stalls. Returns true once that process is
/// running.
bool schedule_crash() {
  const auto trigger = open_sysrq();
  const io::Fd is_running(::eventfd(0, EFD_CLOEXEC));
  if (!trigger.valid() || !is_running.valid()) return false;
  // The daemon sets SCHED_RESET_ON_FORK, so the child does not inherit its priority.
  sched_param priority{};
  ::sched_getparam(0, &priority);
  const int policy = ::sched_getscheduler(0);
  const pid_t child = ::fork();
  if (child == 0) {
    ::mlockall(MCL_CURRENT | MCL_ONFAULT);
    io::blocking_wait(1ns);  // loads the code of the real sleep, which must not wait for a disk
    ::eventfd_write(is_running.get(), 1);
    io::blocking_wait(crash_delay);
    ::_exit(::write(trigger.get(), "c", 1) == 1 ? 0 : 1);
  }
  if (child < 0) return false;
  ::sched_setscheduler(child, policy, &priority);
  pollfd report{is_running.get(), POLLIN, 0};
  return ::poll(&report, 1, static_cast<int>(to_ms(crash_start_timeout))) == 1;
}

Status call_reboot(bool power_off) {
  return ::reboot(power_off ? RB_POWER_OFF : RB_AUTOBOOT) == 0 ? Status{} : last_error();
}

/// Checks that this process can reset its host, which it must do if the watchdog never fires. Resets nothing.
Status check_self_reset() {
  if (open_sysrq().valid()) return {};
  const auto reason = io::errno_text(errno);
  // The kernel checks the permission first, and then rejects the call for its missing magic numbers.
  const bool may_reboot = ::syscall(SYS_reboot, 0, 0, 0, nullptr) != 0 && errno == EINVAL;
  if (!may_reboot) return fail(msg::watchdog::no_self_reset(reason));
  log::write(Level::warning, msg::watchdog::no_sysrq(reason));
  return {};
}

}  // namespace

Status end_armed_host(sbd::TimeoutAction action) {
  // reboot(2) stops some watchdogs and can then hang, so an armed node calls it only if SysRq has failed.
  return trigger_sysrq(action) ? Status{} : call_reboot(action == sbd::TimeoutAction::off);
}

LocalWatchdog::LocalWatchdog(io::Root root, std::string boot_id)
    : root_(std::move(root)), boot_id_(std::move(boot_id)), idle_(io::file_exists(idle_path())) {
  auto record = load_record(record_path(), decode_armed_record);
  if (!record || record->boot_id != boot_id_) return;
  armed_ = std::move(record->armed);
  armed_->granted.may_reset_late = may_reset_late(armed_->driver);
  adopt(armed_->arming.device);
}

std::string LocalWatchdog::socket_path(std::string device) const {
  std::ranges::replace(device, '/', '-');
  return root_.run_dir() + "/keeper" + device + ".sock";
}

bool LocalWatchdog::adopt(const std::string& path) {
  keeper_ = Keeper::connect(socket_path(path));
  if (auto fd = keeper_ ? keeper_->device() : io::Fd(); fd.valid())
    device_.emplace(std::move(fd), path);
  else
    keeper_.reset();
  return device_.has_value();
}

Status LocalWatchdog::open(const std::string& path) {
  auto device = Device::open(root_, path);
  if (!device) return pass(device.error());
  device_ = std::move(*device);
  return {};
}

Status LocalWatchdog::replace_keeper(Keeper::Task task) {
  if (keeper_ && !keeper_->stop()) return fail(msg::watchdog::device_busy(device_->path()));
  keeper_.reset();
  auto keeper = Keeper::start(socket_path(device_->path()), device_->descriptor(), task);
  if (!keeper) return pass(keeper.error());
  keeper_ = std::move(*keeper);
  return {};
}

Result<Armed> LocalWatchdog::arm(const Arming& arming) {
  ::unlink(last_feed_path().c_str());
  auto result = set_up(arming);
  if (result)
    armed_ = *result;
  else
    disarm();
  return result;
}

Result<Armed> LocalWatchdog::set_up(const Arming& arming) {
  const auto info = inspect_device(root_, arming.device);
  if (!info) return pass(info.error());
  if (const auto opened = adopt(arming.device) ? Status{} : open(arming.device); !opened) return pass(opened.error());
  if (const auto kept = replace_keeper(Keeper::Task::hold); !kept) return pass(kept.error());
  if (const auto able = is_simulated() ? Status{} : check_self_reset(); !able) return pass(able.error());
  auto granted = device_->negotiate(arming.wanted);
  if (!granted) return pass(granted.error());
  granted->may_reset_late = may_reset_late(info->driver);
  const ArmedRecord record{boot_id_, {arming, *granted, info->driver, info->grade}};
  if (const auto written = io::write_file_durably(record_path(), as_text(encode(record)), 0600); !written)
    return pass(written.error());
  if (const auto fed = device_->keep_alive(); !fed) return pass(fed.error());
  return record.armed;
}

Status LocalWatchdog::feed(std::chrono::seconds timeout) {
  ::unlink(last_feed_path().c_str());
  const auto& path = armed_->arming.device;
  // If the keeper has died together with the daemon, opening the device is the feed.
  auto fed = device_ || adopt(path) ? device_->feed(timeout) : open(path);
  if (!fed || (keeper_ && keeper_->is_running())) return fed;
  return replace_keeper(Keeper::Task::hold);
}

void LocalWatchdog::disarm() {
  ::unlink(last_feed_path().c_str());
  if (armed_ && !device_ && !adopt(armed_->arming.device))
    if (const auto opened = open(armed_->arming.device); !opened) log::write(Level::error, opened.error().reason);
  ::unlink(record_path().c_str());
  armed_.reset();
  if (!device_) return;
  if (const auto stopped = device_->disarm(); !stopped) {
    log::write(Level::notice, msg::watchdog::fed_until_shutdown(stopped.error().reason));
    // A long timeout tolerates stalls, and lets a shutdown finish after the keeper has been killed.
    set_long_timeout();
    if (const auto kept = replace_keeper(Keeper::Task::feed); !kept) log::write(Level::error, kept.error().reason);
  } else if (keeper_) {
    keeper_->stop();
    ::unlink(socket_path(device_->path()).c_str());
  }
  keeper_.reset();
  device_.reset();
}

void LocalWatchdog::set_long_timeout() {
  for (const auto timeout : {600s, 120s, 60s, 15s})
    if (device_->feed(timeout)) return;
}

Status LocalWatchdog::fence_host(sbd::TimeoutAction action, std::chrono::seconds dump_timeout) {
  const bool power_off = action == sbd::TimeoutAction::off;
  if (is_simulated()) return device_->simulate_reset(power_off);
  // The crash stops all processes, so the host need not reset in time. After the extension, the watchdog no longer
  // covers a stall of this process or of the driver. The crash must therefore be scheduled first.
  if (device_ && action == sbd::TimeoutAction::crashdump && schedule_crash())
    if (!(dump_timeout > 0s ? device_->feed(dump_timeout) : device_->disarm())) set_long_timeout();
  if (device_) return end_armed_host(action);
  if (armed_) return {};
  if (!root_.prefix.empty()) return fail(msg::watchdog::no_reset_below_root(root_.prefix));
  // In a container, this ends only the container, whereas SysRq would reset its host.
  return call_reboot(power_off);
}

void LocalWatchdog::save_last_feed(const LastFeed& feed) const {
  // A failure is safe, because a process without a complete record assumes the latest possible expiry.
  const auto bytes = encode(feed);
  const io::Fd file(::open(last_feed_path().c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (file.valid()) std::ignore = ::write(file.get(), bytes.data(), bytes.size());
}

std::optional<LastFeed> LocalWatchdog::load_last_feed() const {
  // In a read-only directory, the previous process could not remove the record before its next feed.
  if (!keeper_ || ::access(root_.run_dir().c_str(), W_OK) != 0) return std::nullopt;
  return load_record(last_feed_path(), decode_last_feed);
}

void LocalWatchdog::set_idle(bool idle) {
  if (std::exchange(idle_, idle) == idle) return;
  if (idle)
    ::mknod(idle_path().c_str(), S_IFREG | 0600, 0);
  else
    ::unlink(idle_path().c_str());
}

}  // namespace relevo::watchdog
