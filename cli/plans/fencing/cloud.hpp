// Protects the fencing of a cluster in a cloud against paused instances.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "cli/plans/fencing/arrangement.hpp"

namespace relevo::cli::fencing_plan {

/// What the setup does about pauses. It is empty outside a cloud.
struct PauseProtection {
  std::optional<Duration> token{};  ///< the value to which `token` is raised
  std::vector<UserMessage> warnings{};
};

/// `config_text` is cluster.conf, and `document` is the CIB before the setup.
[[nodiscard]] PauseProtection plan_pause_protection(const Situation& situation, const Arrangement& arrangement,
                                                    std::string_view config_text, const cib::Document& document,
                                                    WallTime now);

}  // namespace relevo::cli::fencing_plan
