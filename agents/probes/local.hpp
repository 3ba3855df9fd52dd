// The probes of processes, files and commands, which ocf:relevo:tracker and ocf:relevo:healthcheck share.
#pragma once

#include <string>
#include <vector>

#include "agents/tracker/builtin_check.hpp"
#include "common/io/child.hpp"

namespace relevo::agents {

/// With this argument, ocf:relevo:healthcheck makes one attempt, and exits 0 if that passes. The check is in the next
/// argument, or else in the parameters of the agent. After a failure, it prints the reason.
inline constexpr const char* check_once_argument = "check-once";

/// Runs a carrier, file or process check, and returns whether it passes.
/// `cached_process` caches a matching process between calls. While that process exists, /proc need not be searched.
[[nodiscard]] bool run_local_check(const tracker::BuiltinCheck& builtin, std::string* cached_process = nullptr);

/// Returns why the command of a check has failed, or an empty message if it has passed.
[[nodiscard]] UserMessage command_failure(const io::ChildResult& result);

/// Returns the arguments of a process, which is given as `/proc/PID`.
[[nodiscard]] std::vector<std::string> command_line(const std::string& process);

/// Returns the user that runs a script: `configured_user` if it is set, else `keepalived_script` if that user exists,
/// else root.
[[nodiscard]] std::string script_user(const std::string& configured_user);
/// Returns a child process that runs `command` in a shell as `user`, which may be `USER:GROUP`. The arguments in
/// `extra_arguments` are appended to the command. The output is discarded.
[[nodiscard]] io::ChildSpec shell_process_for(const std::string& command, const std::string& user,
                                              const std::vector<std::string>& extra_arguments = {});

}  // namespace relevo::agents
