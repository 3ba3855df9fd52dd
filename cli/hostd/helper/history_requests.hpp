// The helper's requests for the event history. The helper reads the history for the web UI and for other nodes,
// and merges the events that other nodes recorded while this one was offline.
#pragma once

#include <string>

#include "cli/hostd/core/reply.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Handles a history request. Returns false if `operation` is not one of these:
///
/// - `history` {before, limit}: returns the newest lines. With `before`, also returns enough lines before that time.
/// - `known-past`: returns a digest of each hour of the local history, the cluster name and the node names.
/// - `seen` {cluster, since, hours}: returns the local lines of the hours whose digests differ from `hours`. The reply
///   has `more` if the size limit was reached.
/// - `learn-past` {texts}: merges lines from other hosts. The reply has `new` if the history changed.
bool serve_history_request(io::Loop& loop, const io::Root& root, const std::string& operation,
                           const nlohmann::json& args, const Responder& responder);

}  // namespace relevo::cli::hostd
