// The state machine for one operation on a `systemd:` resource. It runs a UnitOperation for each member of the
// resource, one at a time, and combines their results. resmgr/daemon/unit_runner performs the outputs.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/executor/unit_operation.hpp"
#include "resmgr/executor/unit_states.hpp"

namespace relevo::executor {

/// The state of a service that a package upgrade has stopped. It lasts from one monitor to the next.
struct UpgradeWait {
  /// After this time, the cluster recovers the service.
  static constexpr Duration limit = std::chrono::minutes(10);
  /// The start after the upgrade may take this much longer.
  static constexpr Duration start_limit = std::chrono::minutes(15);
  Instant since;
  bool has_resumed = false;  ///< the members were started after the upgrade
};

/// The units of one resource, and what is known about them when an operation begins.
struct ServiceUnits {
  std::vector<std::string> members;  ///< the first one is the resource's own unit
  /// The units that still have this resource's guard. They are probed and stopped, but never started.
  std::vector<std::string> former_members{};
  bool is_guarded = false;
  bool is_managed = true;
  bool is_permitted = false, has_override = false;
  std::vector<std::string> foreign_instances{};  ///< the instances of a wrapper that are resources of their own
  std::optional<UpgradeWait> upgrade{};
  /// A start ends without the settle time, because another unit of the service is waiting for it.
  bool starts_early = false;
  /// The end of the settle time of the units before this one. The last unit of a service waits for it.
  Instant earlier_units_settle_at{};
  bool is_settling = false;  ///< for a monitor: no monitor has confirmed such a start yet
  /// For a stop after a failed health check: the members that are still stopping after this time are killed.
  std::optional<Duration> kill_delay{};
};

/// The caller passes each input to step() until an output contains a verdict.
class ServiceOperation {
 public:
  using Task = UnitOperation::Task;
  using Verdict = UnitOperation::Verdict;

  /// A call to systemd.
  struct Request {
    UnitOperation::Call call;
    std::string unit;
    bool needs_reply = false;
  };
  /// The shell performs the members from top to bottom.
  struct Output {
    bool ends_override = false;
    std::vector<std::pair<std::string, std::string>> drop_ins;  ///< a unit and its new drop-in; empty removes the file
    std::vector<Request> requests;
    std::vector<std::string> polls;  ///< the shell queries these units, and answers with on_poll()
    std::vector<std::pair<std::string, KillScope>> kills;
    bool checks_package_lock = false;  ///< the shell answers with on_package_lock()
    std::vector<Note> notes;
    std::optional<Verdict> verdict;  ///< ends the operation
  };

  /// The shell ends the operation at `deadline`.
  ServiceOperation(Task task, ServiceUnits units, Instant deadline);

  /// Processes one input. The first one is a Tick.
  [[nodiscard]] Output step(UnitOperation::Input input, Instant now);
  /// Reports whether a package manager is changing the host.
  [[nodiscard]] Output on_package_lock(bool is_locked, Instant now);

  /// Reports the state of a unit in Output::polls.
  [[nodiscard]] Output on_poll(const systemd::UnitState& state);

  /// Returns when the next Tick is due.
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// Returns the primary name of the resource's own unit, once systemd has reported it.
  [[nodiscard]] const std::string& unit() const;
  /// Returns the exit reason for a timeout at this moment.
  [[nodiscard]] UserMessage timeout_reason() const;
  /// Returns the value of ServiceUnits::upgrade for the next operation.
  [[nodiscard]] const std::optional<UpgradeWait>& upgrade() const { return units_.upgrade; }

 private:
  struct Stage {
    Task task;
    std::string unit;
  };
  struct Member {
    systemd::UnitState state;                 ///< from the latest query
    Verdict verdict;                          ///< of the latest stage
    std::uint64_t previous_attempt = 0;       ///< UnitState::start_attempt before this operation
    std::optional<std::string> previous_run;  ///< the invocation ID, if the unit was up before this operation
  };

  /// The wait at the end of a start.
  struct Settling {
    Instant until;
    std::map<std::string, std::string> runs;  ///< the invocation ID of each member that has a new process
    Instant checked_at{};                     ///< when the latest round of queries began
    bool has_changed = false;                 ///< a signal has arrived since then
  };

  [[nodiscard]] const std::string& main() const { return units_.members.front(); }
  [[nodiscard]] std::vector<std::string> all_units() const;
  void record(systemd::UnitState& state);
  /// Passes the input to the current stage, and begins the next stages until one has to wait.
  void advance(UnitOperation::Input input, Instant now, Output& out);
  void end_stage(Verdict verdict, Instant now, Output& out);
  [[nodiscard]] bool is_unnecessary(const Stage& stage);
  /// Each of these runs when no stage is left. It adds stages, or ends the operation.
  void continue_start(Instant now, Output& out);
  void begin_settling(Instant now, Output& out);
  void continue_settling(Instant now, Output& out);
  void continue_stop(Output& out);
  void end_monitor(Output& out);
  [[nodiscard]] bool is_excused(const std::string& unit);
  [[nodiscard]] Verdict combined_verdict();
  void report(Verdict verdict, Output& out);

  Task task_;
  ServiceUnits units_;
  Instant deadline_;
  std::deque<Stage> stages_;  ///< the first one is in progress
  std::optional<UnitOperation> current_;
  std::map<std::string, Member> members_;
  std::optional<Settling> settling_;
  std::optional<Instant> next_poll_;
  std::set<std::pair<std::string, std::string>> killed_;  ///< each unit with the phase of its stop
  bool has_begun_ = false;
  int rounds_ = 0;  ///< how often the members were started or stopped
};

}  // namespace relevo::executor
