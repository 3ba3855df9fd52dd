// Restarts relevo-hostd after an upgrade, so that fixes in the daemon that accepts passwords take effect.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hosts {

/// Restarts the local relevo-hostd through systemd if it runs a program that has been replaced.
///
/// If relevo-hostd has started this command, the restart would kill the command before it can answer. The restart is
/// then scheduled for shortly afterwards, and the requesting host calls wait_for_current_hostd().
Status restart_outdated_hostd(const io::Root& root);

/// Waits until relevo-hostd on this node runs the installed program.
Status wait_for_current_hostd(const io::Root& root, const std::string& node);

}  // namespace relevo::cli::hosts
