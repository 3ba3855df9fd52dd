// Splits a change of a service into commits, so that its running units are not interrupted.
//
//   1. Stop. The removed units stop before they are deleted, because the cluster stops deleted resources in no order.
//      A change of the file system stops all units.
//   2. Trial. The start of a group member restarts all later ones, so new members start behind the running ones.
//      They have critical=false, so their failure does not move the service. A replaced address still runs.
//      A new service has this phase if its failure could move an address that is running, or if a temporary
//      constraint must start it beside its data (placement.hpp).
//   3. Final. The members take their final positions, which starts and stops none of them.
//
// The first two phases are omitted if they have nothing to do. A revert is a change to the previous configuration.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/plans/service/configuration.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::cli::service {

/// One commit.
struct Phase {
  enum class Kind : std::uint8_t { stop, trial, final };
  Kind kind = Kind::final;
  std::string patch{}, inverse{};        ///< from and to the configuration of the previous phase
  std::vector<std::string> resources{};  ///< the primitives that the phase stops, or that the change starts
};

/// Where the new resources start.
struct StartPlace {
  std::string node{};  ///< the node on which a new service must start, or empty
  /// The addresses are running where they would also run after the change, so a failed start must not move them.
  bool keeps_addresses = false;
};

/// Returns the phases from the `current` service in `state` to the `wanted` one in `target`. One of them can be empty.
[[nodiscard]] std::vector<Phase> plan_phases(const procedure::Observation& state, const Service& current,
                                             const cib::Document& target, const Service& wanted,
                                             const StartPlace& place = {});
/// Returns the change as one commit for a preview. It has the order of the trial, so its forecast has no false restart.
[[nodiscard]] std::vector<cib::Operation> preview_operations(const procedure::Observation& state,
                                                             const Service& current, const cib::Document& target,
                                                             const Service& wanted, const std::string& start_node = {});
/// Returns the operations that apply the patches in order. Changes to other elements are preserved.
Result<std::vector<cib::Operation>> operations_of(const cib::Document& document,
                                                  const std::vector<std::string>& patches);

}  // namespace relevo::cli::service
