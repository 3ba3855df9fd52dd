// The tracker's queries of the local host: addresses, processes, files, interface carriers and users.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agents/tracker/question.hpp"
#include "agents/tracker/rules.hpp"
#include "common/io/child.hpp"

namespace relevo::agents::tracker {

/// The creation time of an address or a state file. It changes if the object is removed and added again.
using Birthday = std::uint64_t;
/// Returns the IP addresses that this host has now. If an instance names an address as `ADDRESS%INTERFACE`, the result
/// also lists each address in that form.
[[nodiscard]] std::map<std::string, Birthday> own_addresses(const std::vector<Instance>& instances);
/// Returns `fe80::1` for `fe80::1%eth0`.
[[nodiscard]] inline std::string without_interface(const std::string& address) {
  return address.substr(0, address.find('%'));
}
/// Returns the built-in check that is equivalent to `script`, or nothing if the script must be run.
/// On a host without systemd, a `systemctl` command is run as a script, because the host may have a substitute for it.
[[nodiscard]] std::optional<Question> question_for(const std::string& script);
/// Runs a carrier, file or process check, and returns whether it passes. For the other kinds, use Inquiry.
/// `known` caches a matching process between calls. While that process exists, /proc need not be searched.
[[nodiscard]] bool answer(const Question& question, std::string* known = nullptr);

/// Returns the arguments of a process, which is given as `/proc/PID`.
[[nodiscard]] std::vector<std::string> command_line(const std::string& process);

/// The role of a keepalived process: VRRP, possibly with other functions, or only load balancing (`--check`).
enum class Duty { addresses, balancing };
/// Returns the keepalived processes with that role in this network namespace, which excludes those of containers.
/// If `file` is set, returns only the processes that have this configuration file on their command line.
[[nodiscard]] std::vector<pid_t> keepalived_processes(Duty duty, const std::string& file = "");

/// The usual polling interval while the agent waits for a process.
constexpr std::chrono::milliseconds a_tenth{100};
void sleep_for(std::chrono::milliseconds span);

/// Returns the user that runs a script: `named` if it is set, else `keepalived_script` if that user exists, else root.
[[nodiscard]] std::string user_for(const std::string& named);
/// Returns a child process that runs `command` in a shell as `user`, which may be `USER:GROUP`. The arguments in `more`
/// are appended to the command. The output is discarded.
[[nodiscard]] io::ChildSpec shell_for(const std::string& command, const std::string& user,
                                      const std::vector<std::string>& more = {});

}  // namespace relevo::agents::tracker
