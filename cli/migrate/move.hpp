// Switches a running cluster from one stack to the other without stopping its resources. The migration and the rollback
// use the same steps.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "cli/migrate/stack.hpp"

namespace relevo::cli::migrate {

/// The direction of a migration.
struct Route {
  const Stack& from;
  const Stack& to;
  std::string command;   ///< the command that the user runs on each node, such as `relevo migrate go`
  std::string way_back;  ///< the command that reverses it
};

/// The command-line options of a migration.
struct Wishes {
  std::vector<std::string> without;  ///< the nodes that the user has declared powered off
  std::chrono::seconds limit{600};   ///< how long to wait for the other nodes
};

/// The reason why a migration stopped.
struct Halt {
  Error error;
  std::string next;  ///< the resulting state and what to do next; empty if nothing has changed
};
using Moved = tl::expected<void, Halt>;

/// Returns whether the cluster property `maintenance-mode` is on. Returns false if the stack does not answer.
[[nodiscard]] bool is_in_maintenance(const Stack& stack);

/// Migrates this node. The command must run on every node, and changes nothing until it does.
///
/// The cluster is in maintenance mode while each node stops one stack and starts the other. After a failure or an
/// interruption, another call resumes the migration.
Moved move(const Route& route, const Wishes& wishes);

}  // namespace relevo::cli::migrate
