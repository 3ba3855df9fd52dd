// Creates the transient unit. systemd removes all processes and mounts of a trial, even if its caller is killed.
#include <sys/stat.h>

#include <algorithm>

#include "cli/diagnosis/trial/sandbox/file_systems.hpp"
#include "cli/diagnosis/trial/sandbox/sandbox.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/trial.hpp"
#include "common/systemd/client.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/model/trial_start.hpp"
#include "resmgr/unit_guard/guard.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::trial {
namespace {

Strings unit_arguments(const Order& order, std::size_t slot) {
  // No dependency ties the unit to the cluster, so no job can wait for it.
  auto properties = words(fmt::format(
      "Slice=system.slice Delegate=yes RuntimeMaxSec={} KillSignal=SIGKILL TimeoutStopSec=3 StandardOutput=null "
      "StandardError=null "
      "MemoryMax={} MemorySwapMax=0 OOMScoreAdjust=1000 OOMPolicy=continue TasksMax={} CPUWeight=50 IOWeight=10 "
      "LimitNOFILE=infinity LimitMEMLOCK=infinity LimitRTPRIO=0 SystemCallErrorNumber=ENOSYS",
      order.time_limit_ms / 1000 + 5, order.memory_limit, max_tasks(order)));
  // Only with this value does the kernel pass no core dump to the host's handler.
  properties.emplace_back("LimitCORE=1");
  // Namespaces do not confine VSOCK, keyrings or sync(2). io_uring can create a socket of any family.
  properties.emplace_back("RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK AF_PACKET AF_ALG");
  properties.emplace_back("SystemCallFilter=~io_uring_setup sync @keyring");
  Strings arguments{"--quiet", "--collect", "--description=Relevo trial start", "--unit", model::trial_unit_of(slot)};
  for (const auto& property : properties) arguments.push_back("--property=" + property);
  arguments.insert(arguments.end(), {io::installation().tool, supervisor_command});
  return arguments;
}

bool has_unit(std::size_t slot) { return io::file_exists("/run/systemd/transient/" + model::trial_unit_of(slot)); }

void stop_unit(std::size_t slot) {
  if (has_unit(slot)) (void)unit_guard::systemctl({"stop"}, {model::trial_unit_of(slot)});
}

Outcome run_unit(const Order& order, std::size_t slot) {
  const auto outcome_file = trial_file("outcome", slot);
  ::unlink(outcome_file.c_str());
  const auto started =
      io::make_directories(trial_directory, 0700)
          .and_then([&] {
            return io::write_file_durably(trial_file("order", slot), resmgr::write_json(hostd::encode(order)), 0600);
          })
          .and_then([&] { return run_tool("systemd-run", unit_arguments(order, slot)); });
  if (!started) return {Obstacle::no_isolation, started.error().reason};
  const auto has_ended = [&] { return io::file_exists(outcome_file) || !has_unit(slot); };
  (void)wait_until(has_ended, std::chrono::milliseconds(order.time_limit_ms) + 10s, 50ms);
  const auto outcome = resmgr::read_json(io::read_file(outcome_file).value_or(""));
  return outcome ? hostd::decode<Outcome>(*outcome) : Outcome{Obstacle::limit, msg::trial::killed()};
}

}  // namespace

std::uint64_t spare_memory() {
  const auto fields = words(io::read_file("/proc/meminfo").value_or(""));
  const auto name = std::ranges::find(fields, "MemAvailable:");
  const auto available = fields.end() - name > 1 ? parse_uint(name[1]).value_or(0) * 1024 : 0;
  // The node must keep enough memory for a failover during the trials.
  return std::min(available / 2, std::uint64_t{4} << 30U);
}

bool has_real_start(const std::string& unit) {
  // The cluster writes the drop-in before it starts a unit, and systemd creates the link for any start.
  struct stat file{};
  return ::lstat(unit_guard::drop_in_path(unit).c_str(), &file) == 0 ||
         ::lstat(("/run/systemd/units/invocation:" + unit).c_str(), &file) == 0;
}

Outcome run_isolated(const Order& order, std::size_t slot) {
  if (!systemd::is_running() || !io::file_exists("/sys/fs/cgroup/cgroup.controllers"))
    return {Obstacle::no_isolation, msg::trial::needs_systemd()};
  if (trim(io::read_file("/sys/fs/selinux/enforce").value_or("")) == "1")
    return {Obstacle::selinux, msg::trial::selinux_enforcing()};
  if (order.memory_limit < (64U << 20)) return {Obstacle::limit, msg::trial::memory_limit(order.memory_limit >> 20U)};
  // After a failover, the trials that have not begun must not even create their units.
  if (const auto unit = std::ranges::find_if(order.stopped_units, has_real_start); unit != order.stopped_units.end())
    return {Obstacle::cancelled, msg::trial::real_start(*unit)};
  auto outcome = run_unit(order, slot);
  stop_unit(slot);
  // The next trial needs the name, and systemd unloads a stopped unit only afterward.
  (void)wait_until([&] { return !has_unit(slot); }, 5s, 20ms);
  return outcome;
}

void discard_trials() {
  for (std::size_t slot = 0; slot < model::max_overlapping_trials; ++slot) stop_unit(slot);
  std::error_code ignored;
  std::filesystem::remove_all(trial_directory, ignored);
}

}  // namespace relevo::cli::trial
