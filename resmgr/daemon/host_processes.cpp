// Reads the command line, working directory and agent variables of processes. The formats are described in proc(5).
#include "resmgr/daemon/host_processes.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <limits>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "resmgr/daemon/process_table.hpp"

namespace relevo::resmgr {
namespace {

Duration read_clock(clockid_t clock) {
  timespec time{};
  ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

/// Converts a start time to the clock of the loop, which does not advance while the host is suspended.
Instant instant_of_ticks(std::uint64_t ticks) {
  const auto tick = Duration(std::chrono::seconds(1)) / ::sysconf(_SC_CLK_TCK);
  return Instant(tick * static_cast<std::int64_t>(ticks) + read_clock(CLOCK_MONOTONIC) - read_clock(CLOCK_BOOTTIME));
}

/// Returns the live processes, except for this process, its ancestors and its descendants.
std::map<pid_t, ProcessInfo> unrelated_processes() {
  std::map<pid_t, ProcessInfo> all;
  std::multimap<pid_t, pid_t> children;
  for (const auto& process : read_processes()) {
    children.emplace(process.parent, process.pid);
    if (!process.has_exited) all.emplace(process.pid, process);
  }
  for (auto ancestor = all.extract(::getppid()); !ancestor.empty();) ancestor = all.extract(ancestor.mapped().parent);
  all.erase(1);
  for (std::vector<pid_t> own{::getpid()}; !own.empty();) {
    const auto pid = own.back();
    own.pop_back();
    all.erase(pid);
    while (const auto child = children.extract(pid)) own.push_back(child.mapped());
  }
  return all;
}

executor::HostProcess describe_process(const ProcessInfo& info) {
  constexpr std::size_t max_bytes = 256U << 10;
  const auto path = [&](const char* file) { return fmt::format("/proc/{}/{}", info.pid, file); };
  executor::HostProcess process{{info.pid, info.start}, info.name, info.parent, instant_of_ticks(info.start)};
  process.command_line = io::read_file(path("cmdline"), max_bytes).value_or("");
  std::ranges::replace(process.command_line, '\0', ' ');
  std::error_code ignored;
  process.directory = std::filesystem::read_symlink(path("cwd"), ignored).string();
  constexpr std::string_view resource = "OCF_RESOURCE_INSTANCE=", task = "OCF_RESKEY_CRM_meta_name=";
  for (const auto& variable : split(io::read_file(path("environ"), max_bytes).value_or(""), '\0')) {
    if (variable.starts_with(resource)) process.resource = variable.substr(resource.size());
    if (variable.starts_with(task)) process.agent_task = variable.substr(task.size());
  }
  return process;
}

void list_pid_files(const std::filesystem::path& directory, bool descend, std::vector<std::string>& files) {
  std::error_code error, ignored;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
       entry.increment(error)) {
    if (entry->is_symlink(ignored)) continue;
    if (entry->path().native().ends_with(".pid"))
      files.push_back(entry->path().string());
    else if (descend && entry->is_directory(ignored))
      list_pid_files(entry->path(), false, files);
  }
}

std::optional<int> read_pid_file(const std::string& path) {
  // The service's user controls this path, and opening a device or a FIFO has side effects. O_PATH opens neither.
  const io::Fd file(::open(path.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
  struct stat status{};
  if (!file.valid() || ::fstat(file.get(), &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
  const auto text = io::read_file(fmt::format("/proc/self/fd/{}", file.get()), 4096).value_or("");
  const auto pid = parse_int(trim(std::string_view(text).substr(0, text.find('\n')))).value_or(0);
  if (pid <= 0 || pid > std::numeric_limits<int>::max()) return std::nullopt;
  return static_cast<int>(pid);
}

}  // namespace

executor::HostProcesses scan_host_processes(const std::string& run_directory, std::vector<std::string> pid_files) {
  executor::HostProcesses host;
  list_pid_files(run_directory, true, pid_files);
  for (auto& path : pid_files)
    if (const auto pid = read_pid_file(path)) host.pid_files.emplace(std::move(path), *pid);
  for (const auto& [pid, info] : unrelated_processes())
    if (!info.is_kernel_thread) host.processes.emplace(pid, describe_process(info));
  return host;
}

}  // namespace relevo::resmgr
