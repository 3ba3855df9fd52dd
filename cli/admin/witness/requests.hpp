// What the commands for the witness ask of each node, through relevo-hostd. A credential travels only in the body of a
// request, and never in an answer.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::witness_admin {

/// The request of all three operations.
struct NodeRequest {
  std::string step{};
  std::string type{}, location{}, region{};  ///< without a type, a test uses the node's own settings and files
  std::string credentials{}, ca{};           ///< the content of the files; empty if there is no such file
  std::string run{};                         ///< a random prefix for the objects of one test
  std::size_t index = 0, peer_index = 0;     ///< equal if only one node takes part
  std::size_t races = 0;                     ///< how many races have left objects to delete
  RELEVO_WIRE(step, type, location, region, credentials, ca, run, index, peer_index, races)
};

/// The answer of all three operations.
struct NodeAnswer {
  UserMessage problem{};
  std::string server{}, mount_point{};
  bool is_mounted_at_boot = true;
  std::int64_t claim_ms = 0;
  std::vector<unsigned> wins{};  ///< for each race, the number of this node's requests that succeeded
  RELEVO_WIRE(problem, server, mount_point, is_mounted_at_boot, claim_ms, wins)
};
/// The answers by node.
using Answers = hostd::ByHost<NodeAnswer>;

/// Sends the request to the nodes in parallel, and sets its indexes. Every failure becomes the node's `problem`.
Answers ask_nodes(const io::Root& root, const hostd::Strings& nodes,
                  const hostd::Operations::WitnessOperation& operation, NodeRequest request);
/// Fails with one line for each node that has a problem.
Status check_answers(const Answers& answers);

/// Returns 16 random hexadecimal digits.
[[nodiscard]] std::string random_id();

/// Adds the handlers of the operations.
void add_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::witness_admin
