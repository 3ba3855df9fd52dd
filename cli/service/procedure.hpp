// The step machines behind `relevo service add` and `relevo service remove`.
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

#include "cli/service/request.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/procedure/step.hpp"

namespace relevo::cli::service {

using procedure::Outcome;
using procedure::Step;

/// What an addition needs from its host. Its next() calls the two functions, which can block.
struct Environment {
  edit::MetadataLoader load_metadata;
  edit::AddressProbe probe_address;
};

/// Whether an addition changes anything. A preview ends with `done` after the checks. That step has the change in
/// `edit`, and describes the changes to the units in `info`.
enum class Mode : std::uint8_t { apply, preview };

/// Returns the procedure that adds a service.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> addition(Request request, Environment environment,
                                                               Mode mode = Mode::apply);
/// Returns the procedure that stops and deletes a service. It has no step `ask_nodes`.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> removal(std::string name);

}  // namespace relevo::cli::service
