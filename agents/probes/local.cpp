// Reads /proc and /sys, and builds the command line for user scripts.
#include "agents/probes/local.hpp"

#include <grp.h>
#include <pwd.h>

#include <filesystem>

#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/failing_check.hpp"
#include "common/message/codes/health_check.hpp"
#include "resmgr/model/trial_start.hpp"

namespace relevo::agents {
namespace {

namespace fs = std::filesystem;
using tracker::BuiltinCheck;

/// A zombie has exited, and keeps its name until its parent collects it. A process whose main thread alone has exited
/// is shown in the same state, but still has other threads.
bool is_zombie(const std::string& process) {
  const auto status = io::read_file(process + "/status", 1U << 16).value_or("");
  return status.find("\nState:\tZ") != std::string::npos && status.find("\nThreads:\t1\n") != std::string::npos;
}

/// The host sees the processes of a trial start. Inside the trial, their cgroups do not have its name.
bool is_in_trial(const std::string& process) {
  return model::is_trial_cgroup(io::read_file(process + "/cgroup", 1U << 16).value_or(""));
}

bool matches_process(const BuiltinCheck& builtin, const std::string& process) {
  const auto comm = io::read_file(process + "/comm", 64);
  return comm && matches_process(builtin, std::string(trim(*comm)), command_line(process)) && !is_zombie(process) &&
         !is_in_trial(process);
}

/// Counts the matching processes, and stops early if there is no upper limit. `cached_process` caches the last match as
/// `/proc/PID`, which avoids a scan of /proc in the common case that one process is enough.
std::uint64_t count_processes(const BuiltinCheck& builtin, std::string& cached_process) {
  const bool is_one_enough = builtin.min_count == 1 && builtin.max_count == UINT64_MAX;
  if (is_one_enough && !cached_process.empty() && matches_process(builtin, cached_process)) return 1;
  std::uint64_t count = 0;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator("/proc", error)) {
    if (!parse_uint(entry.path().filename().string()) || !matches_process(builtin, entry.path().string())) continue;
    ++count;
    cached_process = entry.path().string();
    if (count >= builtin.min_count && builtin.max_count == UINT64_MAX) break;
  }
  return count;
}

/// Returns an empty string if the user or the group does not exist.
std::string primary_group(const std::string& user) {
  const auto* account = ::getpwnam(user.c_str());
  const auto* group = account == nullptr ? nullptr : ::getgrgid(account->pw_gid);
  return group == nullptr ? "" : group->gr_name;
}

}  // namespace

std::vector<std::string> command_line(const std::string& process) {
  auto parts = split(io::read_file(process + "/cmdline", 1U << 16).value_or(""), '\0');
  while (!parts.empty() && parts.back().empty()) parts.pop_back();
  return parts;
}

bool run_local_check(const BuiltinCheck& builtin, std::string* cached_process) {
  std::error_code error;
  // sysfs reports the page size as the size of a file, so the read limit must be at least that large.
  if (builtin.kind == BuiltinCheck::Kind::carrier)
    return trim(io::read_file("/sys/class/net/" + builtin.name + "/carrier", 1U << 16).value_or("")) == "1";
  if (builtin.kind == BuiltinCheck::Kind::file)
    return (builtin.needs_regular_file ? fs::is_regular_file(builtin.name, error) : fs::exists(builtin.name, error)) !=
           builtin.is_negated;
  std::string unused_cache;
  const auto count = count_processes(builtin, cached_process != nullptr ? *cached_process : unused_cache);
  return count >= builtin.min_count && count <= builtin.max_count;
}

UserMessage command_failure(const io::ChildResult& result) {
  constexpr int program_not_found = 127, signal_base = 128;
  if (!result.started) return result.error;
  if (result.timed_out) return msg::health_check::command_timed_out();
  const int status = result.signal != 0 ? signal_base + result.signal : result.exit_code;
  if (status == program_not_found) return msg::failing_check::program_missing();
  return status == 0 ? UserMessage() : msg::health_check::command_failed(status);
}

std::string script_user(const std::string& configured_user) {
  constexpr const char* default_user = "keepalived_script";
  if (!configured_user.empty()) return configured_user;
  return ::getpwnam(default_user) != nullptr ? default_user : "root";
}

io::ChildSpec shell_process_for(const std::string& command, const std::string& user,
                                const std::vector<std::string>& extra_arguments) {
  io::ChildSpec spec;
  const auto account = script_user(user);
  const auto colon = account.find(':');
  spec.program = account == "root" ? "/bin/sh" : "/usr/sbin/runuser";
  if (account != "root") {
    spec.arguments = {"-u", account.substr(0, colon)};
    // keepalived gives a script only one group. Without -g, runuser would add all groups of the user.
    if (const auto group = colon == std::string::npos ? primary_group(account) : account.substr(colon + 1);
        !group.empty())
      spec.arguments.insert(spec.arguments.end(), {"-g", group});
    spec.arguments.insert(spec.arguments.end(), {"--", "/bin/sh"});
  }
  // The command is passed in the environment: in the shell's arguments, 'pgrep -f NAME' would always find NAME.
  // A pipe for the output would be closed when the script exits, and SIGPIPE would kill its background jobs.
  spec.arguments.insert(spec.arguments.end(), {"-c", "exec >/dev/null 2>&1; eval \"$RELEVO_SCRIPT\"", "sh"});
  spec.arguments.insert(spec.arguments.end(), extra_arguments.begin(), extra_arguments.end());
  spec.environment = {{"PATH", health::command_search_path}, {"HOME", "/"}, {"LC_ALL", "C.UTF-8"}};
  // The extra arguments go to the last program of the command, as if they had been typed at its end.
  spec.environment["RELEVO_SCRIPT"] = extra_arguments.empty() ? command : command + " \"$@\"";
  return spec;
}

}  // namespace relevo::agents
