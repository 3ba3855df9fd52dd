// Gives the pure storage checks access to the files and tools of this host.
#include "cli/diagnosis/doctor/storage.hpp"

#include <unistd.h>

#include <filesystem>

#include "cli/support/glob.hpp"
#include "cli/support/process.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/tool_search.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

constexpr std::size_t max_storage_text = 4U << 20;

/// Opening a device can have an effect, and reading a pipe might never finish.
bool is_ordinary_file(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(path, ignored);
}

std::optional<std::string> output_of(const std::string& tool, const std::vector<std::string>& arguments) {
  const auto program = find_tool(tool);
  if (!program) return std::nullopt;
  io::ChildSpec spec{*program, arguments, {{"PATH", std::string(systemd_path)}, {"LC_ALL", "C"}}};
  spec.timeout = 8s;
  spec.output_limit = max_storage_text;
  auto result = io::run_and_wait(spec);
  if (!result.started || result.timed_out || result.exit_code != 0) return std::nullopt;
  return std::move(result.out);
}

}  // namespace

HostView local_host_view() {
  HostView host;
  host.read = [](const std::string& path) -> std::optional<std::string> {
    if (!is_ordinary_file(path)) return std::nullopt;
    auto text = io::read_file(path, max_storage_text);
    return text ? std::optional(std::move(*text)) : std::nullopt;
  };
  host.glob = glob_paths;
  host.resolve = [](const std::string& path) {
    std::error_code error;
    const auto real = std::filesystem::weakly_canonical(path, error);
    return error ? path : real.string();
  };
  host.is_executable = [](const std::string& path) {
    return is_ordinary_file(path) && ::access(path.c_str(), X_OK) == 0;
  };
  host.run = output_of;
  host.compat_directory = io::installation().links;
  return host;
}

std::vector<StorageResource> storage_resources(const cib::Document& cib, const std::string& node) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(cib, now.at, now.utc_offset);
  const auto index = scheduler::find_node(cluster, node);
  return index ? plan_storage_checks(cluster, *index) : std::vector<StorageResource>();
}

std::vector<StorageProblem> gather_storage(const std::vector<StorageResource>& resources, Clock::time_point deadline) {
  constexpr std::size_t threads = 2;
  Parallel<std::vector<StorageProblem>>::Jobs jobs;
  for (const auto& resource : resources)
    jobs.emplace_back([resource] { return check_storage(local_host_view(), resource); });
  Parallel<std::vector<StorageProblem>> running(std::move(jobs), threads, deadline);
  std::vector<StorageProblem> problems;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    if (const auto found = running.take(i)) {
      problems.insert(problems.end(), found->begin(), found->end());
      continue;
    }
    for (const auto& check : checks_of(resources[i]))
      problems.push_back({check, resources[i].id, false, msg::doctor::no_answer(), msg::doctor::fix_storage_timeout()});
  }
  return problems;
}

}  // namespace relevo::cli::doctor
