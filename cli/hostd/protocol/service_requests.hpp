// The request with which `relevo service add` checks and changes a unit on the nodes.
#pragma once

#include <chrono>

namespace relevo::cli::hostd::protocol {

/// From a command or the API: {"requests": {NODE: REQUEST}}. The reply is {NODE: {"status", "text", "message"}}.
/// Between hosts, the arguments are one REQUEST. cli/service/node_protocol.hpp defines its members.
/// It can stop and disable units, so a caller needs the role admin and must be exempt from ACLs.
inline constexpr const char* service_request = "service";

/// The time limit on one node. By default, systemd allows 90 s to stop a unit, and 90 s to start it.
inline constexpr std::chrono::seconds service_request_timeout{200};

}  // namespace relevo::cli::hostd::protocol
