// The tracker's queries of the local host: addresses, processes, files, interface carriers and users.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agents/tracker/builtin_check.hpp"
#include "agents/tracker/rules.hpp"
#include "common/io/child.hpp"

namespace relevo::agents::tracker {

/// The creation time of an address or a state file. It changes if the object is removed and added again.
using CreationTime = std::uint64_t;
/// Returns the IP addresses that this host has now. If an instance names an address as `ADDRESS%INTERFACE`, the result
/// also lists each address in that form.
[[nodiscard]] std::map<std::string, CreationTime> local_addresses(const std::vector<Instance>& instances);
/// Returns `fe80::1` for `fe80::1%eth0`.
[[nodiscard]] inline std::string without_interface(const std::string& address) {
  return address.substr(0, address.find('%'));
}
/// Returns the built-in check that is equivalent to `script`, or nothing if the script must be run.
/// On a host without systemd, a `systemctl` command is run as a script, because the host may have a substitute for it.
[[nodiscard]] std::optional<BuiltinCheck> builtin_check_for(const std::string& script);
/// Runs a carrier, file or process check, and returns whether it passes. For the other kinds, use AsyncCheck.
/// `cached_process` caches a matching process between calls. While that process exists, /proc need not be searched.
[[nodiscard]] bool run_local_check(const BuiltinCheck& builtin, std::string* cached_process = nullptr);

/// Returns the arguments of a process, which is given as `/proc/PID`.
[[nodiscard]] std::vector<std::string> command_line(const std::string& process);

/// The role of a keepalived process: VRRP, possibly with other functions, or only load balancing (`--check`).
enum class KeepalivedRole { addresses, balancing };
/// Returns the keepalived processes with that role in this network namespace, which excludes those of containers.
/// If `file` is set, returns only the processes that have this configuration file on their command line.
[[nodiscard]] std::vector<pid_t> keepalived_processes(KeepalivedRole role, const std::string& file = "");

/// The usual polling interval while the agent waits for a process.
constexpr std::chrono::milliseconds poll_interval{100};
void sleep_for(std::chrono::milliseconds duration);

/// Returns the user that runs a script: `configured_user` if it is set, else `keepalived_script` if that user exists,
/// else root.
[[nodiscard]] std::string script_user(const std::string& configured_user);
/// Returns a child process that runs `command` in a shell as `user`, which may be `USER:GROUP`. The arguments in
/// `extra_arguments` are appended to the command. The output is discarded.
[[nodiscard]] io::ChildSpec shell_process_for(const std::string& command, const std::string& user,
                                              const std::vector<std::string>& extra_arguments = {});

}  // namespace relevo::agents::tracker
