// The tracker's queries of the local host: its addresses and its keepalived processes.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agents/probes/local.hpp"
#include "agents/tracker/builtin_check.hpp"
#include "agents/tracker/rules.hpp"

namespace relevo::agents::tracker {

/// The creation time of an address or a state file. It changes if the object is removed and added again.
using CreationTime = std::uint64_t;
/// Returns the IP addresses that this host has now. If an instance names an address as `ADDRESS%INTERFACE`, the result
/// also lists each address in that form. Returns nothing if the kernel gives no consistent list.
[[nodiscard]] std::optional<std::map<std::string, CreationTime>> local_addresses(
    const std::vector<Instance>& instances);
/// Returns `fe80::1` for `fe80::1%eth0`.
[[nodiscard]] inline std::string without_interface(const std::string& address) {
  return address.substr(0, address.find('%'));
}
/// Returns the built-in check that is equivalent to `script`, or nothing if the script must be run.
/// On a host without systemd, a `systemctl` command is run as a script, because the host may have a substitute for it.
[[nodiscard]] std::optional<BuiltinCheck> builtin_check_for(const std::string& script);
/// Returns the child process for a check that is not built in: a shell, or else ocf:relevo:healthcheck.
[[nodiscard]] io::ChildSpec check_process_for(const Check& check);

/// The role of a keepalived process: VRRP, possibly with other functions, or only load balancing (`--check`).
enum class KeepalivedRole { addresses, balancing };
/// Returns the keepalived processes with that role in this network namespace, which excludes those of containers.
/// If `file` is set, returns only the processes that have this configuration file on their command line.
[[nodiscard]] std::vector<pid_t> keepalived_processes(KeepalivedRole role, const std::string& file = "");

/// The usual polling interval while the agent waits for a process.
constexpr std::chrono::milliseconds poll_interval{100};
void sleep_for(std::chrono::milliseconds duration);

}  // namespace relevo::agents::tracker
