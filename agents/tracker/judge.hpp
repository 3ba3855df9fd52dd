// Computes priorities from the results of health checks, by the same rules as keepalived. This is a pure state machine:
// it receives results and the time, and returns the checks to run and the scores to publish.
#pragma once

#include <functional>
#include <optional>

#include "agents/tracker/rules.hpp"
#include "common/base/worth.hpp"

namespace relevo::agents::tracker {

/// This node's score for an instance. The node with the highest score gets the virtual IP. Empty: the node must not
/// hold it. common/base/worth.hpp defines the scale.
using Worth = std::optional<std::int64_t>;

/// The check scheduler and score calculator of one node.
class Judge {
 public:
  using Worths = std::map<std::string, Worth>;  ///< by instance
  /// `is_new_life` means that the cluster has just started on this node. Otherwise only the tracker was restarted, and
  /// `init-fail` is ignored because it would cause a failover. `before` has the scores of the previous tracker process.
  explicit Judge(Rules rules, bool is_new_life = true, const Worths& before = {});

  /// Returns the checks that are due. Each counts as running until has_ended() is called for it.
  ///
  /// `to_wall` is the offset from `now` to the wall clock. Checks are aligned to the wall clock, so that nodes with
  /// synchronized clocks see a common failure at the same time.
  std::vector<const Check*> due(Instant now, Duration to_wall = {});
  /// Records the result of a check. `number` is the content of a tracked file. `is_watched` promises a call of
  /// has_news() whenever the result may change. The check is then polled only while it counts toward `fall` or `rise`.
  void has_ended(const std::string& check, bool was_good, std::int64_t number = 0, bool is_watched = false);
  /// Makes the watched checks due, because a watched object may have changed.
  void has_news(Instant now);
  /// Returns when the next check is due or the next delay ends. Returns nothing if there is no such deadline.
  [[nodiscard]] std::optional<Instant> next() const;

  /// Returns whether the addresses of an instance are on this node. It is called only where the answer matters.
  using IsHere = std::function<bool(const Instance&)>;
  /// Returns the scores that have changed since the last call and must be published.
  ///
  /// An instance gets no score until each of its checks has a result, so a restart of the tracker moves no address.
  /// Some changes are delayed, depending on `is_here`. next() returns when to call again.
  Worths changes(Instant now = {}, const IsHere& is_here = {});
  [[nodiscard]] const Worths& published() const { return published_; }
  /// The current state of an instance on this node, without the delays of changes().
  struct Standing {
    bool may_have = false;  ///< no check forbids the address on this node
    std::int64_t priority = 0;
  };
  /// Returns nothing for an unknown instance, and until each check of the instance has a result.
  [[nodiscard]] std::optional<Standing> standing(const std::string& instance) const;
  /// Returns the checks that fail or change the priority, for display. Instances without such checks are omitted.
  /// `now` is in seconds since 1970.
  [[nodiscard]] worth::AllReasons reasons(std::int64_t now);
  [[nodiscard]] const std::vector<Instance>& instances() const { return rules_.instances; }
  [[nodiscard]] const std::map<std::string, Check>& checks() const { return rules_.checks; }

  /// Makes the next changes() return all scores, in case the cluster has lost the node attributes.
  void forget_published() { published_.clear(); }

 private:
  /// The state of one check. `is_awake` is false while a check with `sleeps` has not passed yet.
  struct Seen {
    bool has_result = false, is_good = false, is_running = false, is_awake = false, is_watched = false;
    std::uint32_t against = 0;               ///< consecutive results that contradict `is_good`
    std::int64_t number = 0;                 ///< the content of a tracked file
    bool was_good = false;                   ///< `is_good` at the last call of reasons()
    std::int64_t since = 0;                  ///< when reasons() first saw the current state
    Instant begun{}, turned{};               ///< the start of the last run, and of the run that changed `is_good`
    std::optional<Instant> due = Instant{};  ///< empty: the check waits for has_news()
  };
  /// Returns whether the nodes may notice a common change of this check at different times.
  [[nodiscard]] bool is_seen_late(const Use& use) const;
  /// Returns whether each check of the instance has a result.
  [[nodiscard]] bool is_known(const Instance& instance) const;
  /// Returns what a check now adds to the priority, or nothing if it forbids the address.
  [[nodiscard]] Worth points_of(const Use& use) const;
  /// Returns whether the check now forbids the address or costs priority.
  [[nodiscard]] bool is_hurt_by(const Use& use) const;
  /// Returns the score from the current check results, without any delay.
  [[nodiscard]] Worth worth_of(const Instance& instance) const;
  /// Returns whether this node has just started and holds a nopreempt address, which it must yield to a higher
  /// priority. See `young`.
  [[nodiscard]] bool lets_go(const Instance& instance, Instant now, const IsHere& is_here);
  /// Returns the time by which the other nodes have also seen the latest change of the instance's checks.
  [[nodiscard]] Instant seen_by_all(const Instance& instance) const;
  /// Returns whether the score is lowered by a check that may be about to fail on the other nodes too.
  [[nodiscard]] bool falls_with_others(const Instance& instance) const;
  /// Applies the publication delays to `worth`, and returns the score to publish now.
  [[nodiscard]] Worth queued(const Instance& instance, Worth worth, Instant now, const IsHere& is_here);

  Rules rules_;
  bool is_new_life_;
  std::optional<Instant> grown_;      ///< the end of the `young` period
  std::map<std::string, Seen> seen_;  ///< by check
  Worths published_;
  bool has_former_rules_;           ///< this process replaces one that had published scores
  std::optional<Instant> settled_;  ///< the time by which all nodes have published their scores for new rules
  /// The publication delays of one instance.
  struct Waiting {
    Worth reached;                 ///< the last score that took effect
    std::optional<Instant> until;  ///< a higher score is held back until then
    std::optional<Instant> falls;  ///< a lower score is held back until then
  };
  std::map<std::string, Waiting> waiting_;
};

/// Returns what a weighted check adds to the priority. Source: keepalived.conf(5), "track_script". The behavior with
/// `reverse` was determined by testing keepalived.
[[nodiscard]] std::int64_t added(const Use& use, bool is_good);

}  // namespace relevo::agents::tracker
