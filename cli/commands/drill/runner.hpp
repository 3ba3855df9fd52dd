// Performs the steps of a planned drill on the running cluster.
#pragma once

#include <functional>
#include <future>
#include <set>
#include <string>

#include "cli/commands/drill/measurement.hpp"
#include "cli/commands/drill/plan.hpp"
#include "cli/hostd/protocol/operations.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::drill {

/// Returns the path of the event history.
[[nodiscard]] std::string history_path(const Request& request);
/// Returns the time in milliseconds since 1970.
[[nodiscard]] std::int64_t wall_clock_ms();

/// Call the steps in order, and call clean_up() even if a step has failed. The arguments must outlive the object.
class Runner {
 public:
  Runner(session::Session& session, const Request& request, const Plan& plan)
      : session_(session), request_(request), plan_(plan) {}

  /// Checks that the plan still holds, excludes other drills, and waits until the probe succeeds. Nothing moves.
  Status prepare();
  /// Causes the failover and waits for its end.
  Result<Measurement> fail_over();
  /// Moves the resource back, and checks that it stays there without the constraints.
  Status restore();
  /// Removes the constraints and the probe. With `probe_resource`, the cluster checks a resource that the drill may
  /// have stopped, so that it does not wait for the next monitor.
  Status clean_up(bool probe_resource);

 private:
  using Condition = std::function<Result<bool>(const status::ClusterView&)>;

  Status set_scores(NodeScores scores);
  /// Renews the constraints and the probe while it waits. Fails at any fault that the drill has not caused.
  Status wait_for(const Condition& is_done, const UserMessage& timeout_reason, Duration limit);
  Status wait_until_on_source();
  Result<hostd::ProbeCounts> ask_probe(const hostd::Operation<hostd::Probe, hostd::ProbeCounts>& operation) const;
  /// Waits until the service answers, and returns the longest gap so far.
  Result<std::int64_t> wait_for_probe(Duration limit);
  void start_fault();
  /// Adds the failovers of the resource that no earlier call has returned to `found`.
  void read_new_failovers(std::vector<events::Failover>& found);

  session::Session& session_;
  const Request& request_;
  const Plan& plan_;
  NodeScores scores_;  ///< those in the CIB
  std::chrono::steady_clock::time_point renewal_due_;
  ExpectedFaults expected_;
  std::future<Status> fault_;  ///< a fence device or an agent can take longer than the constraints last
  bool is_probing_ = false;
  std::int64_t history_from_ = 0;
  Duration detection_delay_{};
  std::set<std::string> known_starts_;
};

}  // namespace relevo::cli::drill
