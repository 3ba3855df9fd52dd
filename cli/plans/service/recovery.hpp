// The step machine behind `relevo service recover`: a person decides which copy of a mirror is the current one.
#pragma once

#include <memory>
#include <string>

#include "cli/plans/service/mirror_change.hpp"

namespace relevo::cli::service {

/// Returns the procedure that keeps the copy on the node `kept`. It asks before it changes anything.
[[nodiscard]] std::unique_ptr<procedure::StepMachine> recovery(std::string name, std::string kept, MirrorAccess access);

}  // namespace relevo::cli::service
