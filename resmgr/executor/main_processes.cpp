// Ranks the processes of a host by the evidence that they belong to a resource.
#include "resmgr/executor/main_processes.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::executor {
namespace {

/// From the strongest to the weakest.
enum class Evidence : std::uint8_t {
  configured_pid_file,
  environment,
  named_pid_file,
  path,
  successor,
  start_time,
  program
};

constexpr Duration clock_tick = std::chrono::milliseconds(10);
/// A daemon may fork for the last time after its agent has returned.
constexpr Duration late_fork_time = std::chrono::seconds(2);

/// Returns whether `text` contains `word` between two separators, or at an end.
bool contains_word(std::string_view text, std::string_view word, std::string_view separators) {
  const auto is_boundary = [&](std::size_t at) {
    return at >= text.size() || separators.find(text[at]) != std::string_view::npos;
  };
  for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1))
    if ((at == 0 || is_boundary(at - 1)) && is_boundary(at + word.size())) return true;
  return false;
}

/// Returns whether the agent is named after the program, as `redis` is after `redis-server`.
bool is_program_of(std::string_view type, std::string_view program) {
  constexpr std::pair<std::string_view, std::string_view> other_names[] = {
      {"pgsql", "postgres"},  {"pgsql", "postmaster"}, {"postgresql", "postgres"}, {"galera", "mysqld"},
      {"galera", "mariadbd"}, {"mysql", "mariadbd"},   {"mariadb", "mysqld"},      {"apache", "httpd"}};
  constexpr std::size_t longest_command_name = 15;
  return program.starts_with(type.substr(0, longest_command_name)) ||
         std::ranges::any_of(other_names,
                             [&](const auto& name) { return type.starts_with(name.first) && program == name.second; });
}

bool uses_path(const ServiceClues& service, const HostProcess& process) {
  return std::ranges::any_of(service.paths, [&](const auto& parameter) {
    return process.directory == parameter.second || contains_word(process.command_line, parameter.second, " =");
  });
}

bool started_during_operation(const ServiceClues& service, const HostProcess& process, Duration extra = {}) {
  return std::ranges::any_of(service.operations, [&](const auto& period) {
    return process.started + clock_tick >= period.begin && process.started <= period.end + extra;
  });
}

/// Returns whether a daemon may be the successor of a main process that has exited.
bool is_successor(const ServiceClues& service, const HostProcess& process) {
  return std::ranges::any_of(service.exited, [&](const NamedProcess& former) {
    if (process.id.start < former.id.start) return false;
    // Exclude processes that started during an agent operation. They may be unrelated to the resource, so the exit
    // of one of them must not raise the rank of the others.
    if (started_during_operation(service, process)) return false;
    return process.name == former.name || started_during_operation(service, process, late_fork_time);
  });
}

/// Returns whether an operation has started the process and all its ancestors. This includes the child of a wrapper
/// such as mysqld_safe, and excludes the commands of cron or of a login shell.
bool is_in_new_tree(const ServiceClues& service, const HostProcess& process, const HostProcesses& host) {
  constexpr int max_depth = 8;
  const auto* current = &process;
  for (int depth = 0; depth < max_depth && started_during_operation(service, *current); ++depth) {
    const auto parent = host.processes.find(current->parent);
    // Parent 0 is outside the PID namespace, so it is not an agent.
    if (parent == host.processes.end()) return current->parent != 0;
    current = &parent->second;
  }
  return false;
}

std::optional<Evidence> evidence_of(const ServiceClues& service, std::string_view type, const HostProcess& process,
                                    const HostProcesses& host) {
  if (!process.resource.empty() && process.resource != service.resource) return std::nullopt;
  // If a process that a monitor has left behind were watched, each monitor would trigger the next one.
  if (process.agent_task == "monitor") return std::nullopt;
  const auto parent = host.processes.find(process.parent);
  const bool has_parent = parent != host.processes.end();
  const bool is_daemon = !has_parent && process.parent != 0;
  // Workers exit during normal operation.
  if (has_parent && parent->second.name == process.name) return std::nullopt;
  if (is_daemon && !process.resource.empty()) return Evidence::environment;
  const bool is_new = is_in_new_tree(service, process, host);
  const bool is_program = is_program_of(type, process.name);
  if ((is_daemon || is_new || is_program) && uses_path(service, process)) return Evidence::path;
  if (is_daemon && is_successor(service, process)) return Evidence::successor;
  if (is_new) return Evidence::start_time;
  return is_program ? std::optional(Evidence::program) : std::nullopt;
}

}  // namespace

std::vector<std::string> configured_pid_files(const ServiceClues& service) {
  std::vector<std::string> files;
  for (const auto& [name, path] : service.paths)
    if (to_lower(name).find("pid") != std::string::npos || path.ends_with(".pid")) files.push_back(path);
  return files;
}

std::vector<NamedProcess> find_main_processes(const ServiceClues& service, const HostProcesses& host) {
  const auto type = to_lower(service.type);
  const auto configured = configured_pid_files(service);
  std::vector<std::pair<Evidence, int>> ranked;
  for (const auto& [path, pid] : host.pid_files) {
    const auto process = host.processes.find(pid);
    if (process == host.processes.end()) continue;
    if (std::ranges::find(configured, path) != configured.end())
      ranked.emplace_back(Evidence::configured_pid_file, pid);
    else if (contains_word(path, service.resource, "/._-"))
      ranked.emplace_back(Evidence::named_pid_file, pid);
    else if (process->second.resource.empty() && contains_word(path, type, "/._-"))
      ranked.emplace_back(Evidence::program, pid);
  }
  for (const auto& [pid, process] : host.processes)
    if (const auto evidence = evidence_of(service, type, process, host)) ranked.emplace_back(*evidence, pid);
  std::ranges::sort(ranked);
  // Many daemons can have the same name. The one that was just restarted is the newest of them.
  std::ranges::stable_sort(std::ranges::equal_range(ranked, Evidence::successor, {}, &std::pair<Evidence, int>::first),
                           std::greater(), [&](const auto& entry) { return host.processes.at(entry.second).id.start; });

  std::vector<NamedProcess> found;
  for (const auto& [evidence, pid] : ranked) {
    // A configured PID file makes guesses unnecessary.
    if (ranked.front().first == Evidence::configured_pid_file && evidence > Evidence::environment) break;
    const auto& process = host.processes.at(pid);
    if (std::ranges::find(found, process.id, &NamedProcess::id) == found.end())
      found.push_back({process.id, process.name, evidence <= Evidence::environment});
    if (found.size() == max_main_processes) break;
  }
  return found;
}

}  // namespace relevo::executor
