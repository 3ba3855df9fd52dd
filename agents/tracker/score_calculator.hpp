// Computes priorities from the results of health checks, by the same rules as keepalived. This is a pure state machine:
// it receives results and the time, and returns the checks to run and the scores to publish.
#pragma once

#include <functional>
#include <optional>
#include <set>

#include "agents/tracker/rules.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::agents::tracker {

/// This node's score for an instance. The node with the highest score gets the virtual IP. Empty: the node must not
/// hold it. resmgr/model/vip_score.hpp defines the scale.
using NodeScore = std::optional<std::int64_t>;

/// The check scheduler and score calculator of one node.
class ScoreCalculator {
 public:
  using NodeScores = std::map<std::string, NodeScore>;  ///< by instance
  /// `is_new_run` means that the cluster has just started on this node. Otherwise only the tracker was restarted, and
  /// `init-fail` is ignored because it would cause a failover. `previous` has the scores of the previous tracker
  /// process.
  explicit ScoreCalculator(Rules rules, bool is_new_run = true, const NodeScores& previous = {});

  /// Returns the checks that are due. Each counts as running until on_check_result() is called for it.
  ///
  /// `wall_offset` is the offset from `now` to the wall clock. Checks are aligned to the wall clock, so that nodes with
  /// synchronized clocks see a common failure at the same time.
  std::vector<const Check*> start_due_checks(Instant now, Duration wall_offset = {});
  /// Records the result of a check. `number` is the content of a tracked file. `is_watched` promises a call of
  /// on_watch_event() whenever the result may change. The check is then polled only while it counts toward `fall` or
  /// `rise`.
  void on_check_result(const std::string& check, bool passed, std::int64_t number = 0, bool is_watched = false);
  /// Makes the watched checks due, because a watched object may have changed.
  void on_watch_event(Instant now);
  /// Returns when the next check is due or the next delay ends. Returns nothing if there is no such deadline.
  [[nodiscard]] std::optional<Instant> next_deadline() const;

  /// Returns whether the addresses of an instance are on this node. It is called only where the answer matters.
  using IsHeld = std::function<bool(const Instance&)>;
  /// Returns the scores that have changed since the last call and must be published.
  ///
  /// An instance gets no score until each of its checks has a result, so a restart of the tracker moves no address.
  /// Some changes are delayed, depending on `is_held`. next_deadline() returns when to call again.
  NodeScores changes(Instant now = {}, const IsHeld& is_held = {});
  [[nodiscard]] const NodeScores& published() const { return published_; }
  /// The current state of an instance on this node, without the delays of changes().
  struct InstanceState {
    bool is_eligible = false;  ///< no check forbids the address on this node
    std::int64_t priority = 0;
  };
  /// Returns nothing for an unknown instance, and until each check of the instance has a result.
  [[nodiscard]] std::optional<InstanceState> instance_state(const std::string& instance) const;
  [[nodiscard]] std::optional<InstanceState> instance_state(const Instance& instance) const;
  /// Returns the checks that fail or change the priority, for display. Instances without such checks are omitted.
  /// `now` is in seconds since 1970.
  [[nodiscard]] vip_score::AllReasons reasons(std::int64_t now);
  /// Returns the checks that fail, including those whose failures are ignored because they have never passed.
  /// Returns nothing until each check has run.
  [[nodiscard]] std::optional<std::set<std::string>> failing_checks() const;
  [[nodiscard]] const std::vector<Instance>& instances() const { return rules_.instances; }
  [[nodiscard]] const std::map<std::string, Check>& checks() const { return rules_.checks; }

  /// Makes the next changes() return all scores, in case the cluster has lost the node attributes.
  void reset_published() { published_.clear(); }

 private:
  /// The state of one check. `counts_failures` is false while a check with `ignores_initial_failures` has not passed
  /// yet.
  struct CheckState {
    bool has_result = false, is_passing = false, is_running = false, counts_failures = false, is_watched = false;
    bool has_run = false;                    ///< unlike `has_result`, it is not set by `init-fail`
    std::uint32_t contrary_results = 0;      ///< consecutive results that contradict `is_passing`
    std::int64_t number = 0;                 ///< the content of a tracked file
    bool passed = false;                     ///< `is_passing` at the last call of reasons()
    std::int64_t since = 0;                  ///< when reasons() first saw the current state
    Instant started_at{}, changed_at{};      ///< the start of the last run, and of the run that changed `is_passing`
    std::optional<Instant> due = Instant{};  ///< empty: the check waits for on_watch_event()
  };
  /// Returns whether the nodes may notice a common change of this check at different times.
  [[nodiscard]] bool is_polled_slowly(const CheckWeight& weighted) const;
  /// Returns whether each check of the instance has a result.
  [[nodiscard]] bool has_all_results(const Instance& instance) const;
  /// Returns what a check now adds to the priority, or nothing if it forbids the address.
  [[nodiscard]] NodeScore points_of(const CheckWeight& weighted) const;
  /// Returns whether the check now forbids the address or costs priority.
  [[nodiscard]] bool is_penalized_by(const CheckWeight& weighted) const;
  /// Returns the score from the current check results, without any delay.
  [[nodiscard]] NodeScore score_of(const Instance& instance) const;
  /// Returns whether this node has just started and holds a nopreempt address, which it must yield to a higher
  /// priority. See `startup_period`.
  [[nodiscard]] bool yields_at_startup(const Instance& instance, Instant now, const IsHeld& is_held);
  /// Returns the time by which the other nodes have also seen the latest change of the instance's checks.
  [[nodiscard]] Instant propagation_deadline(const Instance& instance) const;
  /// Returns whether the score is lowered by a check that may be about to fail on the other nodes too.
  [[nodiscard]] bool may_fail_on_all_nodes(const Instance& instance) const;
  /// Applies the publication delays to `score`, and returns the score to publish now.
  [[nodiscard]] NodeScore delayed_score(const Instance& instance, NodeScore score, Instant now, const IsHeld& is_held);

  Rules rules_;
  bool is_new_run_;
  std::optional<Instant> startup_end_;              ///< the end of the `startup_period` period
  std::map<std::string, CheckState> check_states_;  ///< by check
  NodeScores published_;
  bool has_previous_scores_;                 ///< this process replaces one that had published scores
  std::optional<Instant> rules_change_end_;  ///< the time by which all nodes have published their scores for new rules
  /// The publication delays of one instance.
  struct PublishDelay {
    NodeScore effective;              ///< the last score that took effect
    std::optional<Instant> raise_at;  ///< a higher score is held back until then
    std::optional<Instant> lower_at;  ///< a lower score is held back until then
  };
  std::map<std::string, PublishDelay> delays_;
};

/// Returns what a weighted check adds to the priority. Source: keepalived.conf(5), "track_script". The behavior with
/// `reverse` was determined by testing keepalived.
[[nodiscard]] std::int64_t weight_points(const CheckWeight& weighted, bool is_passing);

}  // namespace relevo::agents::tracker
