// The commands that make persistent changes on this node: enabling or disabling the cluster at boot, and destroying it.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// Implement `relevo cluster enable`, `disable` and `destroy`. Each returns the exit code.
int enable_main(const std::vector<std::string>& args);
int disable_main(const std::vector<std::string>& args);
int destroy_main(const std::vector<std::string>& args);

/// Returns whether relevo-hostd must start the cluster at boot. This applies to hosts without systemd.
[[nodiscard]] bool starts_at_boot(const io::Root& root);
/// Returns whether the cluster starts at boot, through either relevo-hostd or systemd.
[[nodiscard]] bool is_enabled(const io::Root& root);

}  // namespace relevo::cli::supervisor
