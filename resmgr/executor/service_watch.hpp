// Tracks the systemd unit or the main processes of each resource, and converts their events into monitor triggers.
// resmgr/daemon/service_watcher scans /proc and waits for the processes.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "resmgr/executor/core.hpp"
#include "resmgr/executor/main_processes.hpp"

namespace relevo::executor {

/// Decides when to search for processes, which ones to watch, and which resources an event concerns.
class ServiceWatch {
 public:
  /// The shortest pause between two scans. All resources that need a search by then share the next scan.
  static constexpr Duration scan_pause = std::chrono::milliseconds(100);
  /// A search is repeated once after this time. The first scan may have seen a wrapper before it executed the daemon.
  static constexpr Duration repeat_delay = std::chrono::seconds(2);

  /// A process that is watched for a resource.
  struct Watch {
    std::string resource;
    NamedProcess process;
  };
  /// The answer to Output::search.
  struct Found {
    std::vector<Watch> watches;
    std::size_t host_processes = 0;  ///< the size of the scan
  };
  /// A watch of the previous resource manager.
  struct Restored {
    Watch watch;
    bool has_exited = false;
  };
  /// A watched process has exited. A zombie is reported again when it is gone.
  struct Exited {
    ProcessId process;
    bool is_zombie = false;
  };
  /// systemd has sent the ActiveState of a unit, which may be unchanged.
  struct UnitSignal {
    std::string unit, active_state;
  };
  /// The connection to systemd was lost, so signals may have been missed.
  struct SignalsLost {};
  using Input = std::variant<Tick, RunEnded, Found, Restored, Exited, UnitSignal, SignalsLost>;

  /// The shell performs the members from top to bottom.
  struct Output {
    std::vector<Watch> added;    ///< also a known watch whose name or certainty has changed
    std::vector<Watch> removed;  ///< a process that has exited is removed only when it is no longer needed as a clue
    std::vector<ServiceClues> search;  ///< if not empty, the shell scans the host once and answers with Found
    std::vector<TriggerMonitor> triggers;
  };

  /// Processes one input and returns what the shell has to do.
  [[nodiscard]] Output step(const Input& input, Instant now);
  /// Returns when the next Tick is due.
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// Returns whether the process is watched for any resource.
  [[nodiscard]] bool is_watched(ProcessId process) const { return owners_.contains(process); }

 private:
  struct Service {
    ServiceClues clues;
    std::string unit;  ///< empty unless systemd runs the service
    std::map<ProcessId, NamedProcess> processes;
    std::size_t searches_left = 1;  ///< this many successful monitors are followed by a search
  };
  struct Unit {
    std::string active_state;  ///< empty if it is unknown
    std::set<std::string> resources;
  };

  void on(const Tick&, Instant, Output&) {}
  void on(const RunEnded& run, Instant now, Output& out);
  void on(const Found& found, Instant now, Output& out);
  void on(const Restored& restored, Instant now, Output& out);
  void on(const Exited& exited, Instant now, Output& out);
  void on(const UnitSignal& signal, Instant now, Output& out);
  void on(const SignalsLost&, Instant now, Output& out);
  void watch_unit(const RunEnded& run, Output& out);
  void request_search(const RunEnded& run, Instant now);
  void add(Watch watch, Output& out);
  void remember_exit(const Watch& watch, Output& out);
  void forget(const std::string& resource, Output& out);

  std::map<std::string, Service> services_;
  std::map<std::string, Unit> units_;
  std::map<ProcessId, std::set<std::string>> owners_;
  std::set<std::string> to_search_, to_repeat_;
  bool is_scanning_ = false;
  Instant next_scan_, repeat_at_;
};

}  // namespace relevo::executor
