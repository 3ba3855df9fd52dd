// Information about a host that commands use to verify their result. Items that are slow to collect must be requested.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/core/reply.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Adds these members to the reply to a `node` request, and sends the reply.
///
/// - `outdated`, always: whether an upgrade has replaced the program of this process.
/// - `resolved`, for the names in the request's `resolve`: the IP addresses of each name on this host.
/// - `ring`, if the request has `ring`: the report of the membership daemon, if that answers.
void add_node_info(io::Loop& loop, const io::Root& root, const nlohmann::json& request, Reply reply,
                   const Responder& responder);

/// Replies with the status report of the membership daemon, or with an empty object if that does not answer in time.
void report_membership(io::Loop& loop, const io::Root& root, const Responder& responder);

}  // namespace relevo::cli::hostd
