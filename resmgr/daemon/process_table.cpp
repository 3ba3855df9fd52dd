// Parses /proc/PID/stat and /proc/PID/limits. The formats are described in proc(5).
#include "resmgr/daemon/process_table.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <string_view>

#include "common/base/text.hpp"
#include "common/io/file.hpp"

namespace relevo::resmgr {

std::optional<ProcessInfo> read_process(pid_t pid) {
  const auto stat = io::read_file(fmt::format("/proc/{}/stat", pid));
  // The command name may contain spaces and parentheses.
  const auto name_end = stat ? stat->rfind(')') : std::string::npos;
  if (name_end == std::string::npos) return std::nullopt;
  const auto fields = words(std::string_view(*stat).substr(name_end + 1));
  constexpr std::size_t state = 0, parent = 1, group = 2, session = 3, flags = 6, threads = 17, start = 19;
  if (fields.size() <= start) return std::nullopt;
  const auto number = [&](std::size_t index) { return parse_uint(fields[index]).value_or(0); };
  const auto id = [&](std::size_t index) { return static_cast<pid_t>(number(index)); };
  const bool has_exited = (fields[state] == "Z" || fields[state] == "X") && number(threads) <= 1;
  constexpr std::uint64_t kernel_thread_flag = 0x200000;  // PF_KTHREAD
  const auto name_begin = stat->find('(') + 1;
  return ProcessInfo{pid,
                     id(parent),
                     id(group),
                     id(session),
                     number(start),
                     has_exited,
                     (number(flags) & kernel_thread_flag) != 0,
                     stat->substr(name_begin, name_end - name_begin)};
}

std::vector<ProcessInfo> read_processes() {
  std::vector<ProcessInfo> all;
  std::error_code error;
  for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end; entry.increment(error))
    if (const auto pid = parse_uint(entry->path().filename().string()))
      if (const auto process = read_process(static_cast<pid_t>(*pid))) all.push_back(*process);
  return all;
}

std::optional<std::uint64_t> read_lock_limit(pid_t pid) {
  constexpr std::string_view label = "Max file locks";
  const auto limits = io::read_file(fmt::format("/proc/{}/limits", pid));
  const auto at = limits ? limits->find(label) : std::string::npos;
  if (at == std::string::npos) return std::nullopt;
  const auto fields = words(std::string_view(*limits).substr(at + label.size()));
  return fields.empty() ? std::nullopt : parse_uint(fields.front());
}

}  // namespace relevo::resmgr
