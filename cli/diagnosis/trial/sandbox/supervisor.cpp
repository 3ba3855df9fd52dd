// Watches a trial from outside. It never waits for a process of the trial, which a hung disk can make unkillable.
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <array>
#include <csignal>

#include "cli/diagnosis/doctor/service_files.hpp"
#include "cli/diagnosis/trial/sandbox/boot.hpp"
#include "cli/diagnosis/trial/sandbox/file_systems.hpp"
#include "cli/diagnosis/trial/sandbox/sandbox.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/model/trial_start.hpp"

namespace relevo::cli::trial {
namespace {

using doctor::Clock;

std::string content_of(const std::string& path) { return io::read_file(path).value_or(""); }

/// Returns the number after a word in a file of the kernel, or 0.
std::uint64_t counter(const std::string& path, std::string_view name) {
  const auto fields = words(content_of(path));
  const auto found = std::ranges::find(fields, name);
  return fields.end() - found > 1 ? parse_uint(found[1]).value_or(0) : 0;
}

/// Returns the sum of a field of /proc/PID/status over a cgroup and its descendants.
std::uint64_t total_of(const std::filesystem::path& cgroup, std::string_view field) {
  std::uint64_t total = 0;
  for (const auto& pid : words(content_of(cgroup / "cgroup.procs")))
    total += counter("/proc/" + pid + "/status", field);
  for (const auto& entry : entries_of(cgroup))
    if (std::error_code ignored; is_directory(entry, ignored)) total += total_of(entry, field);
  return total;
}

class Supervisor {
 public:
  Supervisor(Order order, std::string cgroup)
      : order_(std::move(order)), cgroup_(std::move(cgroup)), mounts_(doctor::read_local_mounts(order_.mount_points)) {
    // The nested systemd needs these directories for itself.
    std::erase_if(mounts_.local, [](const Mount& one) {
      return is_at_or_below(one.path, "/run/systemd") || is_at_or_below(one.path, "/run/credentials");
    });
  }

  Outcome run() {
    if (mounts_.local.empty()) return {Obstacle::storage, verbatim("/")};
    // systemd ignores the filters if it was built without seccomp.
    if (::prctl(PR_GET_SECCOMP) != 2) return {Obstacle::no_isolation, msg::trial::needs_systemd()};
    if (auto cause = cancellation(); !cause.empty()) return {Obstacle::cancelled, cause};
    if (!create_cgroups()) return system_error("cgroup");
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0 || ::unshare(CLONE_NEWPID) != 0)
      return system_error("PID namespace");
    init_ = ::fork();
    if (init_ < 0) return system_error("fork");
    ::close(ends.at(init_ == 0 ? 0 : 1));
    if (init_ == 0) boot(order_, mounts_, cgroup_ + "/trial", ends[1]);
    auto outcome = await_outcome(ends[0]);
    ::kill(init_, SIGKILL);
    return outcome;
  }

 private:
  static Outcome system_error(const char* step) {
    return {Obstacle::no_isolation, msg::general::context(step, io::errno_text(errno))};
  }

  /// The trial sees only the inner cgroup, so it cannot change the limits of the unit.
  [[nodiscard]] bool create_cgroups() const {
    if (::mkdir((cgroup_ + "/trial").c_str(), 0755) != 0 || ::mkdir((cgroup_ + "/supervisor").c_str(), 0755) != 0 ||
        !write_text(cgroup_ + "/supervisor/cgroup.procs", "0") ||
        !write_text(cgroup_ + "/cgroup.max.descendants", "500"))
      return false;
    // With these, the limits in the service's own unit apply too.
    for (const auto* controller : {"+memory", "+pids"}) write_text(cgroup_ + "/cgroup.subtree_control", controller);
    return true;
  }

  bool map_ids(int channel) {
    for (const auto* file : {"uid_map", "gid_map"})
      if (!write_text(fmt::format("/proc/{}/{}", init_, file), "0 0 4294967295")) return false;
    has_own_root_ = true;
    // After the fork, so that the kernel kills a process of the trial and not this one.
    write_text("/proc/self/oom_score_adj", "0");
    return ::send(channel, &mapping_request, 1, MSG_NOSIGNAL) == 1;
  }

  Outcome await_outcome(int channel) {
    std::string text;
    std::array<char, 65536> buffer{};
    for (bool is_open = true; is_open;) {
      if (pollfd wanted{channel, POLLIN, 0}; ::poll(&wanted, 1, 100) > 0) {
        const auto size = ::read(channel, buffer.data(), buffer.size());
        is_open = size > 0;
        if (is_open) text.append(buffer.data(), static_cast<std::size_t>(size));
      }
      if (!has_own_root_ && text.starts_with(mapping_request) && !map_ids(channel)) return system_error("uid_map");
      if (auto cause = cancellation(); !cause.empty()) return {Obstacle::cancelled, cause};
      if (auto limit = reached_limit(); !limit.empty()) return {Obstacle::limit, limit};
    }
    const auto parsed = resmgr::read_json(text);
    if (!parsed) return {Obstacle::limit, msg::trial::killed()};
    auto outcome = hostd::decode<Outcome>(*parsed);
    if (auto limit = outcome.failed_resource.empty() ? UserMessage() : limit_behind_failure(outcome); !limit.empty())
      return {Obstacle::limit, limit};
    return outcome;
  }

  [[nodiscard]] UserMessage cancellation() const {
    for (const auto& unit : order_.stopped_units)
      if (has_real_start(unit)) return msg::trial::real_start(unit);
    const auto current = parse_mount_table(content_of("/proc/self/mountinfo"));
    for (const auto& mount : mounts_.local)
      if (mount.source.starts_with("/dev/") && std::ranges::count(current, mount.device, &Mount::device) == 0)
        return msg::trial::unmounted(mount.path);
    return {};
  }

  [[nodiscard]] UserMessage reached_limit() const {
    if ((Clock::now() - started_) / 1ms > order_.time_limit_ms)
      return msg::trial::time_limit((order_.time_limit_ms + 500) / 1000);
    if (struct statvfs space{}; has_own_root_ && ::statvfs(fmt::format("/proc/{}/root", init_).c_str(), &space) == 0 &&
                                (space.f_blocks - space.f_bfree) * space.f_frsize > scratch_limit(order_))
      return msg::trial::scratch_limit(scratch_limit(order_) >> 20U);
    // Without a controller, this process enforces the limit itself. A kill without an OOM event inside comes from the
    // host.
    const auto events = cgroup_ + "/memory.events";
    if (io::file_exists(events)
            ? counter(events + ".local", "oom") > 0 || (counter(events, "oom_kill") > 0 && counter(events, "oom") == 0)
            : total_of(cgroup_, "RssAnon:") * 1024 > order_.memory_limit)
      return msg::trial::memory_limit(order_.memory_limit >> 20U);
    auto tasks = parse_uint(
        trim(content_of(cgroup_ + (io::file_exists(cgroup_ + "/pids.peak") ? "/pids.peak" : "/pids.current"))));
    if (!tasks) tasks = total_of(cgroup_, "Threads:");
    const auto task_limit = max_tasks(order_) * 3 / 4;
    return *tasks >= task_limit ? msg::trial::task_limit(task_limit) : UserMessage();
  }

  /// Finds the limits that show only in the way in which the service has failed.
  [[nodiscard]] UserMessage limit_behind_failure(const Outcome& outcome) const {
    if (join(outcome.journal, " ").find("No space left on device") != std::string::npos)
      return msg::trial::scratch_limit(scratch_limit(order_) >> 20U);
    // A start can time out because the trial has a low priority. The last number is how long all its tasks have waited.
    const auto elapsed = Clock::now() - started_;
    for (const auto* resource : {"cpu", "io", "memory"}) {
      const auto pressure = content_of(fmt::format("{}/{}.pressure", cgroup_, resource));
      const std::chrono::microseconds stalled(parse_int(trim(pressure.substr(pressure.rfind('=') + 1))).value_or(0));
      if (stalled > 15s && stalled > elapsed / 2) return msg::trial::host_busy();
    }
    return {};
  }

  Order order_;
  std::string cgroup_;
  relevo::doctor::LocalMounts mounts_;
  Clock::time_point started_ = Clock::now();
  pid_t init_ = 0;
  bool has_own_root_ = false;
};

}  // namespace

bool supervise() {
  for (const auto& line : split(content_of("/proc/self/cgroup"), '\n'))
    for (std::size_t slot = 0; slot < model::max_overlapping_trials; ++slot) {
      if (!line.starts_with("0::") || !line.ends_with("/" + model::trial_unit_of(slot))) continue;
      const auto order = resmgr::read_json(content_of(trial_file("order", slot)));
      if (!order) return false;
      // The path of this program cannot be found after pivot_root.
      (void)io::installation();
      const auto outcome = Supervisor(hostd::decode<Order>(*order), "/sys/fs/cgroup" + line.substr(3)).run();
      return io::write_file_durably(trial_file("outcome", slot), resmgr::write_json(hostd::encode(outcome)), 0600)
          .has_value();
    }
  return false;
}

}  // namespace relevo::cli::trial
