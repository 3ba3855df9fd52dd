// What the membership daemon says of its ring, asked over its local socket.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/root.hpp"
#include "membership/client/client.hpp"

namespace relevo::cli::supervisor {

using Answered = std::function<void(Result<std::string>)>;
/// Connects to the daemon, lets `ask` send one request, and waits until that has called back.
/// Errors: not_connected; permission; timeout, with `timeout_message`; what the daemon answers.
Result<std::string> converse(const io::Root& root, Duration limit, const UserMessage& timeout_message,
                             const std::function<void(membership::Client&, const Answered&)>& ask);

/// The daemon's own report, as it gives it to tools. Errors: not_connected, timeout.
Result<nlohmann::json> ask_ring(const io::Root& root, Duration limit);

/// The part of it that people ask for first.
struct RingSummary {
  std::string cluster;
  std::string node;   ///< this node's name
  std::string ring;   ///< rep.seq
  std::string state;  ///< operational, gather ...
  bool quorate = false;
  UserMessage quorum_reason;
  std::vector<std::string> members;  ///< names
  std::vector<std::string> missing;  ///< configured and not in the ring
  bool has_joining_peer = false;     ///< a node that is reachable is not in the ring
  bool has_left = false;  ///< the daemon has left the cluster, and only reports why
  std::vector<UserMessage> troubles;  ///< the problems that the daemon reports
};
[[nodiscard]] RingSummary summarize(const nlohmann::json& report);
/// Returns the summary of ask_ring(), with the same errors. The caller needs no JSON.
Result<RingSummary> ask_ring_summary(const io::Root& root, Duration limit);

/// The resource manager answers: one that hangs still takes connections.
[[nodiscard]] bool resmgr_answers(const io::Root& root);
/// Returns whether the resource manager has the state of a partition with quorum.
[[nodiscard]] bool resmgr_has_quorum(const io::Root& root);
/// Returns the notices of all nodes if a resource manager is in safe mode. It does not run the scheduler, so it works
/// on a configuration that crashes the other status commands.
[[nodiscard]] std::vector<UserMessage> safe_mode_notices(const io::Root& root);

}  // namespace relevo::cli::supervisor
