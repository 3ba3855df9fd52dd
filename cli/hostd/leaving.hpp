// The coordinated stop of several nodes. The coordinator marks all of them as shutting down, waits until their
// resources have stopped, and then stops their daemons. The coordinator can fail at any point, so each node receives
// the node list first and can finish the stop alone. Runs in the privileged helper.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "common/base/result.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// The nodes that stop together.
struct Party {
  std::vector<std::string> nodes;
  std::string mark;  ///< identifies this stop: its start time in seconds, used as the value of `shutdown`

  /// Converts to the arguments of a request. read() converts back.
  [[nodiscard]] nlohmann::json words() const;
  static Party read(const nlohmann::json& words);
};

/// Marks the nodes as shutting down, and waits up to `limit` until their resources have stopped or moved. Does not stop
/// any daemon. Returns immediately if the cluster is not running on this host. Blocks, so call it on a worker thread.
void empty_nodes(const io::Root& root, const Party& party, Duration limit);

/// Returns the nodes that the cluster considers offline, or none if the cluster is not running on this host. Blocks, so
/// call it on a worker thread.
[[nodiscard]] std::vector<std::string> lost_nodes(const io::Root& root);

/// Monitors a coordinated stop on one of the stopping nodes, and completes it if the coordinator fails.
class Leaving {
 public:
  /// `stop` must stop the local daemons, unless a stop is already in progress. It can be called repeatedly, and
  /// it may call forget().
  Leaving(io::Loop& loop, io::Root root, std::function<void()> stop);

  /// Records on disk that this node takes part in a stop, and starts to monitor it. Errors: the write fails.
  Status expect(Party party);
  /// Resumes the monitoring of a stop that was recorded before relevo-hostd restarted.
  void resume();
  /// Ends the monitoring and deletes the record.
  void forget();
  /// Returns whether the shutdown of this node has begun. It can then no longer be canceled.
  [[nodiscard]] bool has_begun() const { return party_ && last_ != Sight::unmarked; }

 private:
  /// The state of the stop. `unmarked`: no node has the mark. `busy`: resources are stopping, or the state is unknown.
  /// `empty`: this node is marked, and the cluster is idle or has no quorum. `gone`: the local daemons have stopped.
  enum class Sight : std::uint8_t { unmarked, busy, empty, gone };
  /// Queries the state of the stop. Marks this node if only other nodes are marked.
  static Sight look(const io::Root& root, const Party& party);
  /// Schedules the next query.
  void follow();
  /// Acts on the result of a query.
  void judge(Sight sight);

  io::Loop& loop_;
  io::Root root_;
  std::function<void()> stop_;
  io::Timer timer_;
  std::optional<Party> party_;
  Sight last_ = Sight::unmarked;
  int times_ = 0;  ///< the number of consecutive queries that returned `last_`
};

}  // namespace relevo::cli::hostd
