// Recognizes the state directory of `relevo run`, whose nodes have no relevo-hostd and no service manager.
#pragma once

#include "common/io/file.hpp"
#include "common/io/root.hpp"

namespace relevo::cli {

/// Returns whether `root` is the state directory of `relevo run`.
[[nodiscard]] inline bool is_run_directory(const io::Root& root) {
  return !root.prefix.empty() && io::file_exists(root.prefix + "/lock");
}

}  // namespace relevo::cli
