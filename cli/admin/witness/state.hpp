// Asks the local membership daemon about the witness, and waits for its checks and claims.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::witness_admin {

/// The witness as this node sees it.
struct State {
  std::string name{};    ///< such as `ready`
  std::string holder{};  ///< the name of the node that has won a claim, if any
  std::string location{}, node{}, peer{};
  bool is_alone = false, is_quorate = false;
  bool awaits_sync = false;  ///< the CIBs are not in sync, although this node was unblocked or has its peer
  std::uint64_t checks = 0;
  UserMessage trouble{};  ///< of both nodes
  UserMessage quorum_reason{};

  /// Returns why one of the nodes could not claim now. It is empty if both could.
  [[nodiscard]] UserMessage obstacle() const;
};

/// Returns nothing if the cluster has no witness, or is not running on this node.
[[nodiscard]] std::optional<State> read_state(const io::Root& root);
/// Like read_state(), but first runs a check if both nodes are online.
std::optional<State> run_check(const io::Root& root);

/// Runs a check, and fails unless either node could then claim. It succeeds in a cluster without a witness.
Status check_ready(const io::Root& root);
/// Runs a check, and fails if the other node is online and would not get the vote after `node` has stopped.
/// An empty name means this node.
Status check_node_may_stop(const io::Root& root, const std::string& node = {});

/// Runs a check before the witness is removed or replaced, and returns the state. Errors: changes could then be lost.
/// A caller that needs both nodes passes `if_alone`, which returns the error for the name of the offline peer.
Result<State> check_may_retire(const io::Root& root, const std::function<Error(const std::string&)>& if_alone = {});
/// Prints a warning if the nodes may have failed to close the log. `state` is from before the removal or the move.
void warn_if_log_stays_open(const State& state);

/// Waits while this node is alone and may still win a claim. Prints a warning if it has no quorum afterward.
void wait_for_claim(const io::Root& root, std::chrono::seconds limit);

}  // namespace relevo::cli::witness_admin
