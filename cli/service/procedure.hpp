// The step machines behind `relevo service add` and `relevo service remove`. They perform no I/O. A driver reads the
// CIB, asks for the next step, performs it, and reports the outcome. The command and the HTTP API each have a driver.
//
// An addition has these steps:
//
//   1. Check the request, the cluster and every node. A failure changes nothing.
//   2. Disable the unit on every node, and stop the copies that the cluster would not keep.
//   3. Commit all resources in one change.
//   4. Wait until they run, and test the ports of the unit.
//
// After a failure in steps 2 to 4, it removes the service and returns the units to their previous state.
// If the same service already exists, it skips step 3 and reverts nothing. That completes an interrupted addition.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "cli/service/request.hpp"
#include "resmgr/cib/guarded_change.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/procedure/procedure.hpp"

namespace relevo::cli::service {

/// What the driver must do next.
struct Step {
  enum class Kind : std::uint8_t {
    ask_nodes,  ///< send the relevo-hostd request `service` with the JSON arguments in `request`
    commit,     ///< commit `edit`, which was derived from the CIB that was passed to Procedure::next()
    wait,       ///< wait until the cluster is idle, for at most `wait_limit`; report a timeout as a failure
    done,       ///< the result is verified
    failed,     ///< report `error`
  };
  Kind kind = Kind::done;
  std::string request{};
  cib::Edit edit{};
  Error error{};
  std::vector<UserMessage> info{}, warnings{};  ///< for the user; the driver shows them before it performs the step
};

/// The limit of one wait. It is short, so that a procedure notices a failure while the cluster is still busy.
inline constexpr Duration wait_limit = std::chrono::seconds(1);

/// How the previous step ended. A driver may report `interrupted` only for a wait.
using Outcome = procedure::Outcome;

/// One run of an addition or a removal.
class Procedure {
 public:
  virtual ~Procedure() = default;
  /// Returns the next step. `document` must have been read after the previous step ended. After `ask_nodes`, `answer`
  /// is the JSON text of the answer. The first call ignores `outcome`. Do not call it again after `done` or `failed`.
  [[nodiscard]] virtual Step next(const cib::Document& document, LocalTime now, const Outcome& outcome,
                                  const std::string& answer) = 0;
};

/// What an addition needs from its host. Procedure::next() calls the two functions, which can block.
struct Environment {
  edit::MetadataLoader load_metadata;
  edit::AddressProbe probe_address;
  forecast::Conditions conditions;
};

/// Whether an addition changes anything. A preview ends with `done` after the checks. That step has the change in
/// `edit`, and describes the changes to the units in `info`.
enum class Mode : std::uint8_t { apply, preview };

/// Returns the procedure that adds a service.
[[nodiscard]] std::unique_ptr<Procedure> addition(Request request, Environment environment, Mode mode = Mode::apply);
/// Returns the procedure that stops and deletes a service. It has no step `ask_nodes`.
[[nodiscard]] std::unique_ptr<Procedure> removal(std::string name);

}  // namespace relevo::cli::service
