// Reads files, examines paths and runs programs for the checks of a service.
#include "cli/diagnosis/doctor/service_host.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "cli/diagnosis/doctor/hosts.hpp"
#include "cli/support/process.hpp"
#include "common/io/child.hpp"
#include "resmgr/doctor/tool_search.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

std::optional<std::string> read_start_of(const std::string& path, std::size_t limit) {
  // Opening a device can have an effect, and reading a pipe might never finish.
  if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored)) return std::nullopt;
  std::ifstream file(path, std::ios::binary);
  if (!file) return std::nullopt;
  std::string text;
  for (char c = 0; text.size() < limit && file.get(c);) text += c;
  return text;
}

/// relevo-hostd has its own mount namespace, which misses a later remount with `noexec`.
bool may_execute(const std::string& path) {
  std::error_code ignored;
  const auto on_host = "/proc/1/root" + std::filesystem::canonical(path, ignored).string();
  return ::access((::access(on_host.c_str(), F_OK) == 0 ? on_host : path).c_str(), X_OK) == 0;
}

PathKind kind_of_path(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  if (const auto status = fs::status(path, ignored); fs::exists(status))
    return fs::is_regular_file(status) && may_execute(path) ? PathKind::executable : PathKind::other;
  for (fs::path at = path; at.has_relative_path() && !fs::exists(at, ignored); at = at.parent_path())
    if (fs::is_symlink(at, ignored)) return PathKind::dangling;
  return PathKind::missing;
}

}  // namespace

Duration program_timeout(Clock::time_point deadline) {
  return std::clamp<Duration>(std::chrono::duration_cast<Duration>(deadline - Clock::now() - 2s), 1ms, 60s);
}

ServiceHost local_service_host(Clock::time_point deadline, std::function<void()> on_timeout) {
  ServiceHost host;
  host.read = read_start_of;
  host.kind_of = kind_of_path;
  host.has_address = [](const std::string& address) { return find_own_address(address).has_value(); };
  host.run = [deadline, on_timeout = std::move(on_timeout)](const std::vector<std::string>& command,
                                                            const std::string& input) -> std::optional<ProgramResult> {
    constexpr int signal_base = 128;
    const auto program = find_tool(command[0]);
    if (!program) return std::nullopt;
    io::ChildSpec spec{
        *program, {command.begin() + 1, command.end()}, {{"PATH", std::string(systemd_path)}, {"LC_ALL", "C"}}};
    spec.timeout = program_timeout(deadline);
    spec.output_limit = max_service_file;
    const auto result = io::run_and_wait(spec, input);
    if (result.timed_out) on_timeout();
    if (!result.started || result.timed_out) return std::nullopt;
    return ProgramResult{result.signal != 0 ? signal_base + result.signal : result.exit_code, result.out + result.err};
  };
  return host;
}

}  // namespace relevo::cli::doctor
