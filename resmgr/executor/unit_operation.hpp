// The state machine for one start, stop or monitor of a systemd unit. It decides which calls to make and what their
// answers mean. ServiceOperation runs it for each unit of a resource.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/note.hpp"
#include "common/base/time.hpp"
#include "common/systemd/types.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {

/// Each managed unit is ordered before this target, and the target before the resource manager.
///
/// At shutdown, systemd therefore leaves the units to the resource manager. A direct ordering would also make a restart
/// of that daemon wait for the job of any unit, and the node would be fenced. The target stays active until the
/// shutdown, so it has no job that a restart could wait for.
inline constexpr std::string_view ordering_target = "relevo-units.target";
/// Returns the unit file of that target.
[[nodiscard]] std::string ordering_target_text();

/// Returns the text of the unit's runtime drop-in. With `is_ordered`, systemd leaves the stop at shutdown to the
/// cluster.
[[nodiscard]] std::string drop_in_text(const systemd::UnitState& unit, bool is_ordered);

/// Returns the exit reason for a service that has not stayed active for the settle time.
[[nodiscard]] UserMessage early_exit_reason(const systemd::UnitState& unit);

/// One operation on one unit. The caller passes each input to step() until an output contains a verdict.
class UnitOperation {
 public:
  /// `inspect` only queries the unit.
  enum class Task : std::uint8_t { start, stop, probe, monitor, inspect };
  /// A service must stay active for this long after its start job.
  static constexpr Duration settle_time = std::chrono::seconds(2);

  // Inputs. A call is answered by exactly one of UnitState, JobQueued, Reloaded and CallError.

  /// The first input, and the input at next_deadline().
  struct Tick {};
  /// systemd has accepted a start or stop request as this job.
  struct JobQueued {
    std::string job;
  };
  /// systemd has reloaded its unit files.
  struct Reloaded {};
  /// A signal: a job has ended. It may belong to another operation.
  struct JobRemoved {
    std::string job, result;
  };
  /// A signal: the properties of a unit have changed.
  struct UnitChanged {
    std::string unit;
  };
  /// The connection to systemd was lost, so signals may have been missed.
  struct Disconnected {};
  using Input = std::variant<Tick, systemd::UnitState, JobQueued, Reloaded, systemd::CallError, JobRemoved, UnitChanged,
                             Disconnected>;

  /// A request to systemd. `reload` is a daemon-reload, not a reload of the unit.
  enum class Call : std::uint8_t {
    none,
    query,
    start,
    stop,
    reload,
    stop_unordered_at_shutdown,
    reset_and_query,  ///< clears the failed state before the query
    reload_later,     ///< only with a verdict; any reload in the meantime replaces it
  };
  /// The result of the operation.
  struct Verdict {
    int rc = model::ocf_ok;  ///< an OCF exit code
    UserMessage reason;
    bool is_unit_missing = false;  ///< systemd has no such unit, so a `service:` resource may be an init script
    /// A start that has not waited for the settle time: the monitors judge the start until then.
    std::optional<Instant> settles_at{};
    bool fails_start = false;  ///< a monitor has found that such a start has failed
  };
  /// The shell performs the members from top to bottom.
  struct Output {
    std::optional<std::string> drop_in;  ///< the new content of the drop-in; empty removes the file
    Call call = Call::none;              ///< if there is also a verdict, the reply is ignored
    std::optional<Verdict> verdict;      ///< ends the operation
    std::vector<Note> notes;
  };

  /// `unit` is a full unit name or alias. The shell ends the operation at `deadline`.
  ///
  /// With `is_member`, the unit is a member of a guarded service. Its start then ends with the job, because the caller
  /// watches the settle time of all members. A reload that can wait is postponed, because it would block the next unit.
  UnitOperation(Task task, std::string unit, Instant deadline, bool is_member = false);

  /// Processes one input and returns what the shell has to do.
  [[nodiscard]] Output step(const Input& input, Instant now);
  /// Returns when the next Tick is due.
  [[nodiscard]] std::optional<Instant> next_deadline() const { return wake_at_; }
  /// Returns the unit's primary name, once systemd has reported it.
  [[nodiscard]] const std::string& unit() const { return unit_; }
  /// Returns the exit reason for a timeout at this moment.
  [[nodiscard]] UserMessage timeout_reason() const;

 private:
  enum class Phase : std::uint8_t {
    inspecting,    ///< nothing has been changed
    preparing,     ///< start: the drop-in is written, and systemd may not have loaded it
    awaiting_job,  ///< the start or stop was requested
    settling,      ///< start: the unit is active and has to stay so
  };

  void on_state(const systemd::UnitState& state, Instant now, Output& out);
  void on_error(const systemd::CallError& error, Instant now, Output& out);
  void monitor(const systemd::UnitState& state, Output& out) const;
  void begin_start(const systemd::UnitState& state, Output& out);
  void check_start(const systemd::UnitState& state, Instant now, Output& out);
  void check_stop(const systemd::UnitState& state, Instant now, Output& out);
  void request_job(const systemd::UnitState& state, Output& out);
  /// Queries the unit now, or after the call in flight.
  void query(Output& out);
  [[nodiscard]] Verdict failed_start(const systemd::UnitState& state) const;

  Task task_;
  std::string unit_;
  Instant deadline_;
  bool is_member_;
  Phase phase_ = Phase::inspecting;
  Call in_flight_ = Call::none;
  std::optional<Instant> wake_at_;
  bool is_query_due_ = false;      ///< a signal arrived during a call
  bool has_reloaded_ = false;      ///< in this phase
  bool is_released_ = false;       ///< start: the ordering was removed for a job that has replaced the start job
  bool was_running_ = false;       ///< before the start
  bool awaits_processes_ = false;  ///< stop: only processes of the stopped unit remain
  std::string job_;                ///< empty until systemd has confirmed the request
  std::string job_result_;         ///< empty while the job runs, and if its signal was missed
  std::string invocation_id_;      ///< of the run that has to settle
  Instant settled_at_;
  Instant ordered_until_;         ///< stop: at shutdown, the job may wait for other units until then
  UserMessage connection_error_;  ///< empty if systemd answered the last call
  Duration retry_delay_{0};
};

}  // namespace relevo::executor
