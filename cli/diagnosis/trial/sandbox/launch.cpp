// Creates the transient unit. systemd removes all processes and mounts of a trial, even if its caller is killed.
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
#include "resmgr/model/takeover_attribute.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::trial {
namespace {

/// The node must keep enough memory for a failover during the trial.
std::uint64_t spare_memory() {
  const auto fields = words(io::read_file("/proc/meminfo").value_or(""));
  const auto name = std::ranges::find(fields, "MemAvailable:");
  const auto available = fields.end() - name > 1 ? parse_uint(name[1]).value_or(0) * 1024 : 0;
  return std::min(available / 2, std::uint64_t{4} << 30U);
}

Strings unit_arguments(const Order& order) {
  // No dependency ties the unit to the cluster, so no job can wait for it.
  auto properties = words(fmt::format(
      "Slice=system.slice Delegate=yes RuntimeMaxSec={} KillSignal=SIGKILL TimeoutStopSec=3 StandardOutput=null "
      "StandardError=null "
      "MemoryMax={} MemorySwapMax=0 OOMScoreAdjust=1000 OOMPolicy=continue TasksMax={} CPUWeight=50 IOWeight=10 "
      "LimitNOFILE=infinity LimitMEMLOCK=infinity LimitRTPRIO=0 SystemCallErrorNumber=ENOSYS",
      order.time_limit_ms / 1000 + 5, order.memory_limit, max_tasks));
  // Only with this value does the kernel pass no core dump to the host's handler.
  properties.emplace_back("LimitCORE=1");
  // Namespaces do not confine VSOCK, keyrings or sync(2). io_uring can create a socket of any family.
  properties.emplace_back("RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK AF_PACKET AF_ALG");
  properties.emplace_back("SystemCallFilter=~io_uring_setup sync @keyring");
  Strings arguments{"--quiet", "--collect", "--description=Relevo trial start", "--unit", model::trial_unit};
  for (const auto& property : properties) arguments.push_back("--property=" + property);
  arguments.insert(arguments.end(), {io::installation().tool, supervisor_command});
  return arguments;
}

void discard_trial() {
  (void)unit_guard::systemctl({"stop"}, {model::trial_unit});
  std::error_code ignored;
  std::filesystem::remove_all(trial_directory, ignored);
}

Outcome run_unit(const Order& order) {
  const std::string directory = trial_directory, outcome_file = directory + "/outcome";
  const auto started =
      io::make_directories(directory, 0700)
          .and_then([&] {
            return io::write_file_durably(directory + "/order", resmgr::write_json(hostd::encode(order)), 0600);
          })
          .and_then([&] { return run_tool("systemd-run", unit_arguments(order)); });
  if (!started) return {Obstacle::no_isolation, started.error().reason};
  const auto has_ended = [&] {
    return io::file_exists(outcome_file) ||
           !io::file_exists(std::string("/run/systemd/transient/") + model::trial_unit);
  };
  (void)wait_until(has_ended, std::chrono::milliseconds(order.time_limit_ms) + 10s, 50ms);
  const auto outcome = resmgr::read_json(io::read_file(outcome_file).value_or(""));
  return outcome ? hostd::decode<Outcome>(*outcome) : Outcome{Obstacle::limit, msg::trial::killed()};
}

}  // namespace

Outcome run_isolated(Order order) {
  if (!systemd::is_running() || !io::file_exists("/sys/fs/cgroup/cgroup.controllers"))
    return {Obstacle::no_isolation, msg::trial::needs_systemd()};
  if (trim(io::read_file("/sys/fs/selinux/enforce").value_or("")) == "1")
    return {Obstacle::selinux, msg::trial::selinux_enforcing()};
  // The trial of a caller that was killed may still be running.
  discard_trial();
  order.memory_limit = spare_memory();
  if (order.memory_limit < (64U << 20)) return {Obstacle::limit, msg::trial::memory_limit(order.memory_limit >> 20U)};
  auto outcome = run_unit(order);
  discard_trial();
  return outcome;
}

}  // namespace relevo::cli::trial
