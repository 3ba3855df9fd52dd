// The step machines behind `relevo service add`, `update` and `remove`.
//
// An addition and an update have the same steps:
//
//   1. Check the request, the cluster and every node. A failure changes nothing. Search for data that does not move,
//      and choose the node on which a new service starts (see placement.hpp). Newly declared files are copied before
//      the nodes are checked, and restored after a failure.
//   2. Disable the units on every node, and stop the copies of new units that the cluster would not keep.
//      With --mirror, then stop the service and copy its data, or replace a disk (see mirror_change.hpp).
//   3. Commit the phases of the change (see phases.hpp), and wait for each.
//   4. Verify the start guards, and test the ports from another node.
//   5. Run the trial start on the other nodes. Its failure is only a warning.
//
// After a failure in steps 2 to 4, the procedure restores the previous configuration and the state of the units.
// A blocked port reverts nothing, and neither does a failure after the data has moved to a mirror.
// A repeated run completes an interrupted one.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "cli/plans/service/configuration.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/procedure/step.hpp"

namespace relevo::cli::service {

using procedure::Outcome;
using procedure::Step;

struct MirrorAccess;

/// What an addition or an update needs from its host. Its next() calls the first two functions, which can block.
struct Environment {
  edit::MetadataLoader load_metadata;
  edit::AddressProbe probe_address;
  std::string local_node{};  ///< a new service starts here if several nodes run it beside their data
  /// Optional. A step `perform` calls it before the first change, after a warning about data. An error ends the run.
  std::function<Status()> confirm{};
  /// Required for a request with --files. A step `perform` copies the new paths to the other nodes before they are
  /// checked. It gets the configuration after the change, and the service before and after it.
  std::function<Status(const cib::Document&, const Service&, const Service&)> copy_files{};
  /// Reverts what copy_files() has done, also after its failure.
  std::function<Status()> restore_files{};
  std::shared_ptr<const MirrorAccess> mirror{};  ///< required for a request with --mirror
};

/// Whether a procedure changes anything. A preview ends with `done` after the checks. That step has the change in
/// `edit`, and describes the changes to the units in `info`.
enum class Mode : std::uint8_t { apply, preview };

/// Returns the procedure that adds a service, or extends it if it exists.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> addition(Request request, Environment environment,
                                                               Mode mode = Mode::apply);
/// Returns the procedure that changes the service `name`. It sets `request.service`.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> update(std::string name, Request request, Environment environment,
                                                             Mode mode = Mode::apply);
/// Returns the procedure that stops and deletes a service. A failure of its step `ask_nodes` is only a warning.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> removal(std::string name);

}  // namespace relevo::cli::service
