// Predicts one move: first with its location constraint, and then after the removal of that constraint.
#pragma once

#include <cstdint>
#include <string>

#include "cli/session/move_simulation.hpp"
#include "resmgr/forecast/forecast.hpp"

namespace relevo::cli::session {

/// The predicted result of a move.
struct MoveOutcome {
  enum class Kind : std::uint8_t {
    arrives,
    blocked,  ///< the constraint does not take the resource to its target
    leaves,   ///< the resource arrives, but does not stay without the constraint
  };
  Kind kind = Kind::arrives;
  bool is_certain = true;       ///< false if the result depends on promotion scores that an agent has yet to set
  std::string next_node{};      ///< for `leaves`, the node to which the resource goes; empty if it stops
  UserMessage start_failure{};  ///< for `blocked`, set if a takeover check shows that the start would fail
  forecast::Running running{};  ///< the locations at the end of the prediction
};

/// Predicts the move. Fails if its operations do not apply to `document`.
Result<MoveOutcome> predict_move(const cib::Document& document, const Move& move,
                                 const forecast::Conditions& conditions);

/// Returns whether the resource of `move` is at its target in `after`. A member that is stopped both `before` and
/// `after`, such as a disabled one, takes no part in the move.
[[nodiscard]] bool has_arrived(const cib::Document& document, const Move& move, const forecast::Running& before,
                               const forecast::Running& after);

/// Returns the IDs of the primitives in the resource. For a primitive, that is its own ID.
[[nodiscard]] std::vector<std::string> primitive_ids(const cib::Document& document, const std::string& resource);

/// Returns the name of the node attribute in which the agent of a primitive stores its promotion score.
[[nodiscard]] std::string promotion_score_attribute(const std::string& primitive);

}  // namespace relevo::cli::session
