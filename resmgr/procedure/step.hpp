// The interface between a change of several steps and its driver. A step machine decides and performs no I/O. A driver
// reads the CIB, asks for the next step, performs it, and reports the outcome.
//
// cli/admin/resource/run_procedure.hpp is the driver for commands, and cli/hostd/api/procedure_runner.hpp for the API.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/guarded_change.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::procedure {

/// What the driver must do next. It reads the CIB again after each step.
struct Step {
  enum class Kind : std::uint8_t {
    commit,     ///< commit `edit`, which was derived from the CIB that was passed to StepMachine::next()
    wait,       ///< wait until the cluster is idle, and report a timeout as a failure
    pause,      ///< only let `time` pass
    ask_nodes,  ///< perform the host operation `service` with the JSON arguments in `request`
    perform,    ///< call `perform`, which blocks; only the driver for commands supports this
    done,       ///< the result is verified
    failed,     ///< report `error`
  };
  /// The part of the sequence to which a commit or a wait belongs.
  enum class Stage : std::uint8_t { temporary_edit, final_edit, revert };

  Kind kind = Kind::done;
  Stage stage = Stage::temporary_edit;
  cib::Edit edit{};
  Duration time{};  ///< the length of a pause, or the limit of a wait; zero selects the driver's limit
  std::string request{};
  std::function<Status()> perform{};
  Error error{};
  std::vector<UserMessage> info{}, warnings{};  ///< for the user, before the step is performed
  /// Set in the last step of a preview whose change needs several commits. Each applies to the result of the one
  /// before.
  std::vector<std::vector<cib::Operation>> previewed_commits{};

  /// Returns the last step of a run with this result.
  [[nodiscard]] static Step ending(const Status& result) {
    return result ? Step{} : Step{.kind = Kind::failed, .error = result.error()};
  }
  [[nodiscard]] bool is_last() const { return kind == Kind::done || kind == Kind::failed; }
  /// Returns the result of a last step.
  [[nodiscard]] Status result() const { return kind == Kind::failed ? Status(pass(error)) : Status(); }
};

/// How the previous step ended.
struct Outcome {
  enum class Kind : std::uint8_t {
    succeeded,
    conflict,     ///< the guard of the commit failed, so nothing was applied
    interrupted,  ///< the user canceled the step; a driver reports this only once
    failed,       ///< see `error`
  };
  Kind kind = Kind::succeeded;
  Error error{};
  std::string answer{};  ///< the JSON answer to `ask_nodes`
  /// Set if the CIB could not be read after the step. The machine then receives the previous CIB again.
  std::optional<Error> read_error{};

  /// Converts the result of a commit or of a wait.
  [[nodiscard]] static Outcome of(const Status& status) {
    return status ? Outcome{} : Outcome{Kind::failed, status.error()};
  }
  [[nodiscard]] bool has_succeeded() const { return kind == Kind::succeeded; }
  /// After a wait, a timeout means that the cluster is still busy. After a commit, the change may have been applied.
  [[nodiscard]] bool has_timed_out() const { return kind == Kind::failed && error.kind == ErrorKind::timeout; }
  /// Returns why the step has not succeeded.
  [[nodiscard]] Error cause() const;
};

/// One run of a change.
class StepMachine {
 public:
  virtual ~StepMachine() = default;
  /// Returns the next step. The first call has the default outcome. Do not call it again after the last step.
  [[nodiscard]] virtual Step next(const cib::Document& document, const forecast::Conditions& conditions,
                                  const Outcome& outcome) = 0;
};

}  // namespace relevo::procedure
