// Carries a plan out: which actions may be fired now, what their results mean, when it is complete, stuck, or late.
// It performs nothing and has no clock; a new plan is merged with what is still in flight.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/transition/action_ref.hpp"

namespace relevo::transition {

/// How much may run at once, and how long an action may be silent.
struct Limits {
  std::size_t batch_limit = 0;                      ///< actions in flight in the cluster; 0 = no limit
  std::size_t node_limit = 0;                       ///< actions in flight on one node; 0 = no limit
  std::optional<std::size_t> migration_limit{};     ///< live migrations in flight from or to one node
  std::chrono::milliseconds cluster_delay{60'000};  ///< added to each action's own timeout
  /// Actions of virtual IPs in flight on one node, which runs them in batches. With 0, `node_limit` covers them.
  std::size_t address_limit = 0;
};

/// A node is switched on, or let in; any other fence takes it down.
[[nodiscard]] bool lets_in(const ActionRef& fence);

/// An action that is to be sent now. `serial` is new for every one and never reused by this engine.
struct Firing {
  std::uint64_t serial = 0;
  std::uint64_t plan = 0;  ///< number of the plan it belongs to (the transition number of its key)
  ActionRef action;
};

/// The beginning of the firing's transition key (`action:plan:expected-rc:`), which its result brings back.
[[nodiscard]] std::string key_of(const Firing& firing);

/// What a result meant for the plan.
enum class Verdict : std::uint8_t {
  expected,  ///< its successors may go on
  failed,    ///< not the expected code: plan again
  foreign,   ///< not of the current plan (an older one's, or unknown): plan again
};

enum class State : std::uint8_t {
  idle,     ///< no plan, or the plan is complete
  running,  ///< something is in flight or may be fired
  stuck,    ///< nothing in flight, nothing can be fired, and work is left: the failed or blocked inputs are the reason
};

/// Marks the milestones before each urgent action as urgent. Call it before a plan is passed to the engine.
///
/// An urgent action is a notification of something that has happened already. It is sent even when other actions have
/// failed or a newer plan has come, so the milestones that it waits for must be passed in those cases too.
void mark_urgent_milestones(scheduler::Plan& plan);

/// One transition after another, merged.
class Engine {
 public:
  /// Takes a new plan. Actions in flight stay in flight: one that the new plan wants too is adopted, any other is
  /// waited for before anything else of the same resource is fired. Nothing unrelated waits.
  /// `nothing_happened`: this is one more look after a complete plan. What that plan did is not done a second time: some
  /// work is planned for ever, such as the cancel of an operation whose failure stays in the history.
  void set_plan(scheduler::Plan plan, const Limits& limits, bool nothing_happened = false);
  /// Forgets the plan (no longer the leader). What is in flight is forgotten too.
  void clear();

  /// The actions that may be fired now, marked as in flight. Pseudo-actions are passed through silently.
  [[nodiscard]] std::vector<Firing> fire(Instant now);

  /// The waiting actions of the plan that match are fired although what they wait for is not done.
  [[nodiscard]] std::vector<Firing> fire_early(bool (*matches)(const ActionRef&), Instant now);

  /// A result, matched by resource, node, task and interval. Of several that match (two notifications on one node) it is
  /// the one with that transition key. What a notification gives is not looked at.
  Verdict on_result(const std::string& resource, const std::string& node, const std::string& task,
                    std::chrono::milliseconds interval, int rc, bool executed, std::string_view transition_key = {});
  /// The shutdown of that node was carried out.
  Verdict on_shutdown(const std::string& node);
  /// What came of a fence (`on`: the node was let in). One that was wanted otherwise has failed by it.
  Verdict on_fenced(const std::string& node, bool on, bool success);
  /// Everything in flight there has failed. Gives the firings that were given up.
  std::vector<Firing> on_node_lost(const std::string& node);
  /// Actions whose deadline has passed: they count as failed, and are told once.
  /// `busy_until` can extend a deadline. It returns until when the action's node may be working on its resource.
  [[nodiscard]] std::vector<Firing> expire(Instant now,
                                           const std::function<Instant(const ActionRef&)>& busy_until = {});

  [[nodiscard]] State state() const;
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  [[nodiscard]] std::vector<Firing> in_flight() const;
  /// Returns the recurring operations of a resource that are in flight on a node.
  [[nodiscard]] std::vector<Firing> recurring_in_flight(const std::string& resource, const std::string& node) const;
  /// Returns the names of the actions that are in flight or still waiting.
  [[nodiscard]] std::vector<UserMessage> waiting() const;

 private:
  /// `ahead`: it has succeeded, but something that the plan wants before it has not. That happens to adopted work.
  /// Later steps wait for it as if it were in flight, because they may depend on its inputs through it.
  enum class Progress : std::uint8_t { waiting, in_flight, ahead, done, failed, dropped };
  struct Step {
    ActionRef action;
    Progress progress = Progress::waiting;
    std::string_view next_node{};  ///< of a stop: where the resource is started again by this plan
    std::size_t open_inputs = 0;  ///< the number of steps that it still waits for
    std::vector<std::size_t> dependents{};
  };
  /// Each class of actions has its own limit on a node.
  enum class ActionClass : std::uint8_t { general, address, address_monitor };
  using NodeClass = std::pair<std::string_view, ActionClass>;
  /// The node and class of a step, and its `next_node`. A limit that blocks one step blocks all steps with the same key.
  /// These names, like the keys of `ready_starts_`, refer to the current plan.
  using QueueKey = std::pair<NodeClass, std::string_view>;
  struct Flight {
    Firing firing;
    Instant deadline;
    std::optional<std::size_t> step;  ///< index in steps_, or none when the current plan does not want it
    std::uint64_t tail = 0;           ///< number of the step of an older plan that it carries out, or 0
  };
  /// A step of an older plan that is carried out all the same (tail.cpp).
  struct TailStep {
    ActionRef action;
    std::uint64_t plan = 0, number = 0;
    std::set<std::uint64_t> flights, steps;  ///< what it waits for: serials of flights, numbers of other such steps
    bool done = false;
  };

  void link_moves();
  // ---- the queues of steps whose inputs are done (ready_steps.cpp)
  void build_queues();
  void enqueue(std::size_t step);
  void set_progress(std::size_t step, Progress progress);
  [[nodiscard]] static bool satisfies(Progress input, const Step& dependent);

  void adopt(std::size_t step, std::vector<bool>& reached);
  [[nodiscard]] bool inputs_done(const Step& step) const;
  [[nodiscard]] bool is_held(const ActionRef& action) const;
  [[nodiscard]] bool within_limits(const ActionRef& action) const;
  void pass_pseudo();
  void fire_ready(Instant now, std::vector<Firing>& fired);
  Firing launch(std::size_t step, Instant now);
  [[nodiscard]] std::map<NodeClass, std::size_t> work_ahead() const;
  [[nodiscard]] NodeClass node_class(const ActionRef& action) const;
  [[nodiscard]] std::size_t limit_of(ActionClass action_class) const;
  [[nodiscard]] std::size_t running(NodeClass where) const;
  [[nodiscard]] bool may_begin_batch(NodeClass where) const;
  void add_flight(Flight flight);
  void count_flight(const ActionRef& action, int change);
  /// Returns the serials of the actions of a resource that are in flight, oldest first.
  [[nodiscard]] std::vector<std::uint64_t> flights_of(const std::string& resource) const;
  void keep_tail();
  void fire_tail(Instant now, std::vector<Firing>& fired);
  void finish_in_tail(TailStep& done);
  [[nodiscard]] static bool is_ready(const TailStep& step);
  /// An older plan still owes that resource on that node a notification.
  [[nodiscard]] bool has_tail(const ActionRef& action) const;
  void end_recurring(const Firing& end);
  Verdict finish(std::map<std::uint64_t, Flight>::iterator flight, bool success);

  std::vector<Step> steps_;
  std::map<QueueKey, std::set<std::size_t>> ready_;  ///< waiting actions whose inputs are done; no queue is empty
  std::map<NodeClass, std::size_t> ready_starts_;  ///< the number of starts among them, by node
  std::vector<std::size_t> passable_;                ///< steps that need no work, and whose inputs are done
  std::size_t unfinished_ = 0;                       ///< the number of waiting and failed steps
  std::map<std::uint64_t, Flight> flights_;  ///< by serial
  // These index `flights_`, so that a result costs the same with hundreds of them.
  std::multimap<std::string, std::uint64_t> serials_;  ///< by resource
  std::multiset<Instant> deadlines_;
  std::map<std::string, std::map<ActionClass, int>, std::less<>> running_;  ///< by node
  std::vector<TailStep> tail_;
  std::uint64_t last_tail_ = 0;
  Limits limits_;
  std::uint64_t plan_number_ = 0;
  std::uint64_t last_serial_ = 0;
};

}  // namespace relevo::transition
