// The requests of an update to the nodes. relevo-hostd only transports them. Requests and answers are signed with the
// cluster key, which only root can read, and each contains a nonce of its receiver.
#pragma once

#include "cli/plans/update/run.hpp"

namespace relevo::cli::update {

/// Reads the state of the nodes in parallel. `self` is this node, which answers without relevo-hostd.
[[nodiscard]] Reports inspect_nodes(const std::string& self, const Strings& nodes);

/// Stores the run on a node, and starts the job there. `report` is the node's last answer, and is replaced on success.
/// Fails if anyone has changed the node since that answer.
Status change_node(const std::string& self, const std::string& node, NodeReport& report, const Run& run,
                   const std::optional<Job>& job = {});

/// Verifies and performs a signed request from another node, and returns the signed answer.
Result<nlohmann::json> answer_request(const nlohmann::json& envelope);

}  // namespace relevo::cli::update
