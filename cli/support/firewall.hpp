// Finds the firewall of this host, and says how to open a port in it.
#pragma once

#include "common/base/firewall.hpp"
#include "common/message/message.hpp"

namespace relevo::cli {

/// Returns the active firewall of this host. It reads files, and runs no program.
[[nodiscard]] Firewall local_firewall();

/// Returns the command for the port that `error` reports as unreachable, or an empty message for other errors.
/// It assumes that the other hosts have the same firewall as this one. If this one has none, it names both kinds.
[[nodiscard]] UserMessage firewall_hint(const UserMessage& error, const Firewall& firewall = local_firewall());

}  // namespace relevo::cli
