// The inputs of the stack that concern the witness. It is part of stack.hpp.
#pragma once

#include <optional>

#include "common/witness/manager_report.hpp"
#include "membership/witness/types.hpp"

namespace relevo::stack {

/// What an earlier process has left: the last `save` that reached the disk, and the last `hold` of this boot.
struct WitnessFiles {
  std::optional<witness::Saved> saved{};
  std::optional<witness::Hold> hold{};
};

/// The write of witness::Output::save has ended.
struct WitnessSaved {
  std::uint64_t device_id = 0;  ///< of that state
  UserMessage error{};
};
/// Tests the witness now.
struct CheckWitness {};
/// Claims the witness's vote for a stale node. Output::refused says if that cannot be tried.
struct UnblockWitness {};

}  // namespace relevo::stack
