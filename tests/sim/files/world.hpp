// Three nodes that edit, sync and fetch the files of one service, through splits and crashes.
//
// The nodes decide with the real rules of cli/plans/files. Each command is a series of steps, and other events happen
// between them. An installation is one step, because the installer has its own tests.
#pragma once

#include <cstdint>
#include <string>

namespace relevo::sim_files {

/// What a history has reached, and the first rule that it has broken.
struct Verdict {
  std::string violation;  ///< empty if there is none
  bool has_ended_in_conflict = false;
  int installations = 0;
};

/// Runs one history. `bug` is empty, or names a mistake to plant. With `is_traced`, it prints each event.
[[nodiscard]] Verdict run_history(std::uint64_t seed, const std::string& bug, bool is_traced);

}  // namespace relevo::sim_files
