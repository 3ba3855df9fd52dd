// Keeps commands from stopping relevo-membershipd while this node has DLM lockspaces. dlm_controld would exit and
// abandon them, and the node would have to be fenced. All functions succeed if relevo-membershipd is not running.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// Fails if this node has a lockspace. It is for commands that do not stop the resources.
[[nodiscard]] Status check_no_lockspaces(const io::Root& root);

/// Stops the resource manager if this node has lockspaces. After success, relevo-membershipd can stop.
/// Fails without a change if that stop cannot release them. Also fails if a lockspace remains afterward.
[[nodiscard]] Status release_lockspaces(const io::Root& root);

/// Adds the handler through which relevo-hostd calls release_lockspaces().
void add_dlm_handler(hostd::Handlers& handlers);

}  // namespace relevo::cli::cluster_admin
