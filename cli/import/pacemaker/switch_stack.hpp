// Switches a running cluster from one stack to the other without stopping its resources. The migration and the rollback
// use the same steps.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "cli/import/pacemaker/stack.hpp"

namespace relevo::cli::migrate {

/// The direction of a migration.
struct Direction {
  const Stack& from;
  const Stack& to;
  std::string command;          ///< the command that the user runs on each node, such as `relevo migrate go`
  std::string reverse_command;  ///< the command that reverses it
};

/// The command-line options of a migration.
struct MigrationOptions {
  std::vector<std::string> powered_off_nodes;  ///< the nodes that the user has declared powered off
  std::chrono::seconds wait_limit{600};        ///< how long to wait for the other nodes
};

/// The reason why a migration stopped.
struct MigrationError {
  Error error;
  UserMessage advice;  ///< the resulting state and what to do next; empty if nothing has changed
};
using MigrationResult = tl::expected<void, MigrationError>;

/// Returns whether the cluster property `maintenance-mode` is on. Returns false if the stack does not answer.
[[nodiscard]] bool is_in_maintenance(const Stack& stack);

/// Migrates this node. The command must run on every node, and changes nothing until it does.
///
/// The cluster is in maintenance mode while each node stops one stack and starts the other. After a failure or an
/// interruption, another call resumes the migration.
MigrationResult switch_stack(const Direction& direction, const MigrationOptions& settings);

}  // namespace relevo::cli::migrate
