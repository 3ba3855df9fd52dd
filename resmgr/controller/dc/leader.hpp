// The duties of the DC: plan when something changed, fire actions, wait out guard times, declare nodes lost.
// Only the oldest synced member performs them; the others keep the same knowledge of absent nodes, to be ready.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/failure_grace.hpp"
#include "common/base/time.hpp"
#include "resmgr/controller/dc/backlog.hpp"
#include "resmgr/controller/dc/repeated_actions.hpp"
#include "resmgr/controller/dc/unobserved_nodes.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/model/holds.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/transition/engine.hpp"

namespace relevo::controller {

class Leader {
 public:
  // ---- what every member tells it, leading or not

  /// A new synced state: nothing that was fired before counts. `newcomer`: this node did not see
  /// for itself, with the right to act, how the others went.
  void reset(const Replica& replica, bool newcomer, Instant now);
  /// A member's report in the sync that has just ended.
  void on_hello(const Hello& hello, Instant now) { backlog_.on_hello(hello, now); }
  void on_departure(const Replica& replica, NodeId node, Standing standing, Instant now);
  /// This partition may act from now on. The arbiter decides some time after the split, and those who lose only then
  /// stop what they have: the guard time restarts. `regained`: it had lost quorum for certain, so the other nodes
  /// may be about to return, too.
  void on_quorum(const Replica& replica, bool regained, Instant now);
  void set_grace(const FailureGrace& grace) { grace_ = grace; }
  /// This process did not run since `last_step`. The others have given its node up, and for a moment it takes them for lost.
  void on_pause(const Replica& replica, Instant last_step, Instant now);
  /// A running peer has lost this node, or may have. This also covers a pause that is too short for on_pause().
  void on_dropped_by_peer(Instant now) { dropped_at_ = now; }
  /// The grace of a vanished process is over.
  void on_declared_lost(NodeId node);
  /// Something that may need another plan.
  void on_change() { dirty_ = true; }
  /// The same, but it waits for what else changes within `delay`.
  void on_change(Instant now, Duration delay) { later_ = std::min(later_.value_or(now + delay), now + delay); }
  /// The configuration has changed. The next plan waits for batching_time(), unless a failure needs one earlier.
  void on_configuration_change(Instant now);
  /// Returns how long the DC collects configuration changes for one plan. It is zero for a small cluster. In a large
  /// one, planning at once would delay the acknowledgment of each change.
  [[nodiscard]] Duration batching_time() const;
  /// Rules with hours may say something else then.
  void set_utc_offset(std::chrono::seconds offset) {
    if (std::exchange(utc_offset_, offset) != offset) dirty_ = true;
  }
  [[nodiscard]] std::chrono::seconds utc_offset() const { return utc_offset_; }
  /// A fence has ended, whoever had asked for it.
  void on_fenced(const Replica& replica, const FenceEntry& entry, FenceEffect effect, Instant now);
  /// The fence of that node was refused or cancelled.
  void on_fence_dropped(const std::string& target);
  /// Returns the nodes whose requested fence goes ahead of an unfencing, and may therefore not end with a storage level.
  [[nodiscard]] const std::set<std::string>& targets_to_stop() const { return targets_to_stop_; }
  /// The last guard has refused a request. The same plan would only repeat it, so its resource waits a moment.
  void on_limit_violation(const OpRequest& request, Instant now);
  /// A request was ordered; `accepted` false means that nobody runs it.
  void on_request(const OpRequest& request, bool accepted, Instant now);
  void on_result(const OpResult& message, bool unexpected, Instant now);
  /// Returns the holds that a plan at `now` has to respect. Only the DC knows about its own pause and its failed fence
  /// attempts, so the result omits them unless `is_dc` is set.
  [[nodiscard]] model::Holds holds(const Replica& replica, bool is_dc, Instant now) const;

  // ---- when leading

  struct Duties {
    std::vector<Message> messages;
    Notes notes;
    std::optional<std::vector<Activation>> planned{};  ///< see Output::planned
  };
  /// Plans when due and fires what may be fired.
  [[nodiscard]] Duties perform(const Replica& replica, Instant now, WallTime wall);
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  /// The absent nodes that are given a grace period, each with its end. Nothing is planned while there are any.
  [[nodiscard]] std::map<NodeId, Instant> suspects(const Replica& replica, Instant now) const;
  /// Returns an action that plan after plan has sent without progress.
  [[nodiscard]] std::optional<UserMessage> repeating_action() const { return repeated_.repeating(); }

 private:
  struct Absent {
    Instant since;
    Standing standing = Standing::lost;
    bool told = false;   ///< NodeLost was sent
    bool lease = false;  ///< lost long after its process: its addresses may outlive it
    bool unseen = false;  ///< it may have lost this node first, and have taken over its resources
    bool has_grace = false;   ///< a grace period applied when it went: it counts on that, whatever is changed since
    bool full_grace = false;  ///< the time that the membership took to notice its loss does not count
  };
  [[nodiscard]] bool may_have_been_dropped(const Replica& replica, Instant now) const;
  [[nodiscard]] bool has_grace(const Replica& replica, const Absent& absent) const;
  [[nodiscard]] Duration patience(const Replica& replica, const Absent& absent) const;
  /// Attempts to fence a node that failed one after the other.
  struct Failing {
    std::int64_t times = 0;
    Instant at;            ///< of the last one
    Instant again;         ///< not before
    bool goes_on = false;  ///< else only after something new has happened
    UserMessage reason;    ///< of the last one
    bool has_skipped_storage = false;  ///< see targets_to_stop()
  };
  /// Nodes that are not fenced before a certain time, and why.
  struct Delay {
    std::optional<Instant> until;  ///< nothing: something new has to happen
    model::FencingBlocker obstacle;
  };
  using Delays = std::map<std::string, Delay>;
  [[nodiscard]] Delays delayed_fences(const Replica& replica, bool is_dc, Instant now) const;
  /// See scheduler::PlanOptions::unfences_first.
  [[nodiscard]] bool unfences_first(const Replica& replica, Instant now, WallTime wall, const std::string& node,
                                    const std::string& absent);
  [[nodiscard]] static std::map<std::string, model::FencingBlocker> fencing_blockers(const Replica& replica,
                                                                                     const Delays& delays);
  /// Ends the long pauses between failed fences, because a device may have been corrected.
  void shorten_fence_pauses(Instant now);
  /// Another look when a fence that the plan wants may be tried.
  void replan_after_fence_delays(const scheduler::Plan& plan, const Delays& delays, Instant now);
  [[nodiscard]] bool may_plan(const Replica& replica) const;
  [[nodiscard]] std::set<std::string> guarded(const Replica& replica, Instant now) const;
  /// Returns whether a large cluster still collects the inputs of a membership change before it plans.
  [[nodiscard]] bool collects_membership_change(const Replica& replica, Instant now);
  void set_timers(const Replica& replica, Instant now);
  void declare_lost(const Replica& replica, Instant now, Duties& duties);
  void expire(Instant now, WallTime wall, Duties& duties);
  void plan(const Replica& replica, Instant now, WallTime wall, Duties& duties);
  /// Returns whether the same operation on that node has been requested, and the request has not been ordered yet.
  [[nodiscard]] bool is_unordered(const executor::Operation& operation, const std::string& node) const;
  /// Plans now, or after batching_time() in a large cluster.
  void collect_change(Instant now);
  void on_unplanned_result(Instant now);
  void drop_recurring(const std::string& resource, const std::string& node);
  void fire(const Replica& replica, Instant now, WallTime wall, Duties& duties);
  void tell_idle(const Replica& replica, bool acting, Duties& duties);
  void tell_plan(const scheduler::Plan& plan, Duties& duties);

  transition::Engine engine_;
  std::vector<std::string_view> placement_reasons_;  ///< placement_reasons_of() the engine's current plan
  RepeatedActions repeated_;
  Backlog backlog_;
  FailureGrace grace_;
  /// The requests that were sent and have not been ordered, by transition key. The CIB does not show them yet.
  std::map<std::string, OpRequest> unordered_;
  std::map<std::string, Instant> refused_;  ///< resources that the last guard has refused, and until when they wait
  bool dirty_ = true;
  std::chrono::seconds utc_offset_{0};
  bool fired_ = false;  ///< something was sent since the last plan: its end calls for one more look
  Instant arrived_;     ///< since then it knows how the others go
  std::optional<Instant> woke_, dropped_at_;
  std::map<NodeId, Absent> absent_;
  UnobservedNodes unobserved_;
  std::set<std::string> guarded_before_, unobserved_before_;
  std::map<std::string, Failing> failing_;  ///< by the target's name
  std::set<std::string> overtaking_fences_;  ///< the targets whose fence the current plan puts ahead of an unfencing
  std::set<std::string> targets_to_stop_;    ///< those of them whose fence has been requested
  std::optional<Instant> timer_;    ///< a guard or a grace runs out
  std::optional<Instant> recheck_;  ///< the plan's own
  std::optional<Instant> later_;    ///< a change that can wait is planned for
  std::optional<Instant> changes_due_;  ///< the collected configuration changes are planned for
  std::size_t planned_resources_ = 0;   ///< the size of the last plan
  bool membership_changed_ = false;        ///< since the last call of perform()
  std::optional<Instant> membership_due_;  ///< the collected membership changes are planned for
  Instant result_series_end_;              ///< until then, unplanned results are collected like configuration changes
  std::optional<std::uint64_t> idle_told_;
  std::set<UserMessage> told_;  ///< what the last plan said
};

}  // namespace relevo::controller
