// Guesses which processes are the main processes of a resource, without help from its agent.
//
// A wrong guess costs a few extra monitors, and a missed process is left to the periodic monitor.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/time.hpp"

namespace relevo::executor {

/// Identifies a process even if its PID is reused.
struct ProcessId {
  int pid = 0;
  std::uint64_t start = 0;  ///< clock ticks after boot
  auto operator<=>(const ProcessId&) const = default;
};

/// A process with its command name.
struct NamedProcess {
  ProcessId id;
  std::string name;
  bool is_certain = false;  ///< a configured PID file or the agent's variables prove that it belongs to the resource
  bool operator==(const NamedProcess&) const = default;
};

/// A running user process of the host.
struct HostProcess {
  ProcessId id;
  std::string name;
  int parent = 0;
  Instant started{};                     ///< rounded down to a clock tick
  std::string command_line{};            ///< the arguments, separated by spaces
  std::string directory{};               ///< the working directory
  std::string resource{}, agent_task{};  ///< from the agent's variables, if the process still has them
};

/// The result of one scan of the host.
struct HostProcesses {
  /// By PID. It lacks the resource manager, its ancestors and its running agents. A daemon thus has no parent here.
  std::map<int, HostProcess> processes;
  std::map<std::string, int> pid_files;  ///< the PID in each file, by path
};

/// What is known about a running service.
struct ServiceClues {
  /// The time during which an operation ran.
  struct Period {
    Instant begin, end;
  };
  std::string resource, type;
  std::map<std::string, std::string> paths{};  ///< the parameters whose value is an absolute path
  std::vector<Period> operations{};            ///< the operations that may have started a process
  std::vector<NamedProcess> exited{};          ///< the oldest former main process of each name
};

/// The most processes that are watched for one resource.
inline constexpr std::size_t max_main_processes = 8;

/// Returns the PID files that the parameters name.
[[nodiscard]] std::vector<std::string> configured_pid_files(const ServiceClues& service);
/// Returns up to `max_main_processes` processes, the most likely one first.
[[nodiscard]] std::vector<NamedProcess> find_main_processes(const ServiceClues& service, const HostProcesses& host);

}  // namespace relevo::executor
