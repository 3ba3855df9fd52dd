// `resource defaults` and `resource op defaults`: what resources and operations take when they say nothing.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"
#include "resmgr/edit/defaults.hpp"

namespace relevo::cli::pcs {

/// words: [config] | [update] NAME=VALUE... | set create|update|remove ...
Status defaults_command(Arguments arguments, edit::DefaultsKind whose);

}  // namespace relevo::cli::pcs
