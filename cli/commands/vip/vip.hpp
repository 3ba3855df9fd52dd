// The command `relevo vip`, for users who need only virtual IPs. Its messages avoid cluster terms where possible.
// It creates an ordinary cluster, so all other commands also work on it.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::vip {

/// Returns the subcommands of `relevo vip` other than `apply`. That one is an alias, which cli/main.cpp adds.
[[nodiscard]] CommandTable commands();
/// Adds the handler with which a node checks a new address.
void add_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::vip
