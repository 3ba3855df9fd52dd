// The procedures behind `relevo service move`, `restart`, `stop` and `start`.
//
// A move takes the virtual IPs along, and therefore also the services that share them. The other actions leave those
// services running. A service that runs everywhere restarts on one node at a time, and last on the node that serves.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "cli/plans/service/procedure.hpp"
#include "resmgr/procedure/move.hpp"

namespace relevo::cli::service {

/// What happens to a service.
enum class Action : std::uint8_t { move, restart, stop, start };
/// Returns the action whose subcommand has this name.
[[nodiscard]] std::optional<Action> action_named(std::string_view name);

/// The arguments as the user has entered them.
struct ActionRequest {
  Action action = Action::start;
  std::string service;
  /// The target of a move; if it is empty, the cluster selects another node. For a restart of a service that runs
  /// everywhere, the only node to restart.
  std::string node{};
};

/// Refuses a move that would not succeed. cli/session/planned_move.hpp implements it.
using MoveCheck = std::function<Status(const cib::Document&, const procedure::MoveTarget&,
                                       const procedure::PlannedEdits&, const forecast::Conditions&)>;

/// Returns the procedure for the request. The preview of a move or a restart has its temporary edit.
/// That of a restart also has all commits, in Step::previewed_commits.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> lifecycle(ActionRequest request, MoveCheck check_move, Mode mode);

}  // namespace relevo::cli::service
