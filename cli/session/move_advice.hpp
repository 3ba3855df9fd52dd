// Finds out what prevents a move, and which commands would take the resource to its target.
#pragma once

#include <string>

#include "cli/session/move_simulation.hpp"

namespace relevo::cli::session {

/// The result of find_move_advice().
struct MoveAdvice {
  UserMessage message{};       ///< the obstacles and the commands; empty if no obstacle was found
  bool moves_primary = false;  ///< the last command moves a resource that the requested one follows
};

/// Searches for the fewest obstacles whose removal lets the move succeed. The forecast confirms the commands.
[[nodiscard]] MoveAdvice find_move_advice(const cib::Document& document, const Move& move,
                                          const forecast::Conditions& conditions);

/// Describes an obstacle on the target node that no command removes. Returns an empty message if there is none.
[[nodiscard]] UserMessage fixed_move_obstacle(const cib::Document& document, const Move& move,
                                              const forecast::Conditions& conditions);

/// Returns the command line for the move. With `keeps_constraint`, the command is `move-with-constraint`.
[[nodiscard]] std::string move_command(const Move& move, bool keeps_constraint);

}  // namespace relevo::cli::session
