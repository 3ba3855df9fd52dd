// What the DC does in each step: guard times, plans, actions. What it fires becomes true only when it is ordered.
#include "resmgr/controller/dc/leader.hpp"

#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/action_requests.hpp"
#include "resmgr/controller/dc/placement_reasons.hpp"
#include "resmgr/controller/local/grace_period.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/moving_address.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/placement_reason.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::controller {
namespace {

constexpr std::size_t default_node_limit = 8;
constexpr std::size_t default_address_limit = 256;

/// Marks the stop of each address that the plan places on another node. Only such a stop resets the connections,
/// because they survive a restart on the same node.
void mark_moving_addresses(scheduler::Plan& plan) {
  std::vector<std::uint32_t> targets(plan.resources.size(), scheduler::no_entry);
  for (const auto& placement : plan.placements) targets[placement.resource] = placement.to;
  for (auto& action : plan.actions) {
    if (action.task != scheduler::Task::stop) continue;
    const auto& resource = scheduler::resource_at(plan, action.resource);
    if (!model::is_builtin_address_agent(resource.standard, resource.provider, resource.type)) continue;
    if (const auto target = targets[action.resource]; target == scheduler::no_entry || target == action.node) continue;
    // Other actions can share the table, so the stop gets a copy.
    auto meta = action.meta == scheduler::no_entry ? scheduler::Attributes() : plan.attributes[action.meta];
    std::erase_if(meta, [](const auto& entry) { return entry.first == model::moving_address_attribute; });
    meta.emplace_back(model::moving_address_attribute, "true");
    std::ranges::sort(meta);
    action.meta = static_cast<std::uint32_t>(plan.attributes.size());
    plan.attributes.push_back(std::move(meta));
  }
}

transition::Limits limits_of(const scheduler::Pace& pace) {
  transition::Limits limits;
  limits.batch_limit = pace.batch_limit > 0 ? static_cast<std::size_t>(pace.batch_limit) : 0;
  limits.node_limit = pace.node_action_limit > 0 ? static_cast<std::size_t>(pace.node_action_limit) : default_node_limit;
  if (pace.node_action_limit <= 0) limits.address_limit = default_address_limit;
  if (pace.migration_limit >= 0) limits.migration_limit = static_cast<std::size_t>(pace.migration_limit);
  limits.cluster_delay = pace.cluster_delay;
  return limits;
}

/// A host that dies shows the end of its process a moment before its own.
constexpr auto both_died_within = std::chrono::milliseconds(500);

/// After a pause of this host the ring has found the others again within that time.
constexpr Duration found_again_within = std::chrono::seconds(1);

constexpr Duration retry_refused_after = std::chrono::seconds(5);

Duration batching_time_for(std::size_t resources) {
  constexpr std::size_t large_cluster = 200;
  constexpr auto per_resource = std::chrono::microseconds(75);
  return resources < large_cluster ? Duration::zero() : Duration(per_resource * static_cast<std::int64_t>(resources));
}

/// Returns the starts and promotions that the DC will execute.
std::vector<Activation> activations_of(const scheduler::Plan& plan) {
  std::vector<Activation> all;
  for (const auto& action : plan.actions)
    if (action.runnable && scheduler::activates(action.task))
      all.push_back({scheduler::resource_at(plan, action.resource).instance, scheduler::node_name(plan, action.node),
                     action.task == scheduler::Task::promote});
  return all;
}

/// Returns the end of a plan event: the reason for the change, and whether it is blocked.
UserMessage plan_suffix(const UserMessage& reason, bool is_blocked) {
  if (reason.empty()) return is_blocked ? msg::event::plan_blocked() : UserMessage();
  return is_blocked ? msg::event::plan_reason_blocked(reason) : msg::event::plan_reason(reason);
}

/// Returns the event for a planned change of a resource's node or role. It is empty if nothing changes.
UserMessage plan_event(const scheduler::Plan& plan, const scheduler::Placement& p) {
  using scheduler::Verdict;
  if (p.verdict == Verdict::leave) return {};
  const auto& resource = plan.resources[p.resource].instance;
  const auto &from = scheduler::node_name(plan, p.from), &to = scheduler::node_name(plan, p.to);
  const auto reason = scheduler::reason_message(plan, p);
  const auto suffix = plan_suffix(reason, p.blocked);
  const auto place = [](const std::string& node) {
    return node.empty() ? msg::event::place_stopped() : verbatim(node);
  };
  const auto node_change = [&](MessageCode<4> code) { return code(resource, place(from), place(to), suffix); };
  const auto role_change = [&](MessageCode<3> code) {
    return code(resource, scheduler::details_message(plan, p), suffix);
  };
  switch (p.verdict) {
    case Verdict::leave:
      break;
    case Verdict::start:
      return node_change(msg::event::plan_start);
    case Verdict::stop:
      if (!to.empty() && !p.blocked && (from != to || reason.empty())) return msg::event::plan_keep_one(resource, to);
      return node_change(msg::event::plan_stop);
    case Verdict::move:
      return node_change(msg::event::plan_move);
    case Verdict::migrate:
      return node_change(msg::event::plan_migrate);
    case Verdict::restart:
      return node_change(msg::event::plan_restart);
    case Verdict::recover:
      return node_change(msg::event::plan_recover);
    case Verdict::reload:
      return node_change(msg::event::plan_reload);
    case Verdict::promote:
      return role_change(msg::event::plan_promote);
    case Verdict::demote:
      return role_change(msg::event::plan_demote);
    case Verdict::repromote:
      return role_change(msg::event::plan_repromote);
  }
  return {};
}

}  // namespace

void Leader::reset(const Replica& replica, bool newcomer, Instant now) {
  engine_.clear();
  repeated_.clear();
  unordered_.clear();
  dirty_ = membership_changed_ = true;
  idle_told_.reset();
  // Who joins knows nothing of when the others were lost: it waits anew.
  if (newcomer) absent_.clear(), arrived_ = now;
  if (newcomer) unobserved_.begin(replica, now);
  for (const auto& [node, name] : replica.names()) {
    const auto is_node = [id = node](const groups::Member& m) { return m.node == id; };
    const auto& members = replica.seniority();
    const auto stands = standing(replica.cib(), replica.uuid_of(node));
    const bool member = std::any_of(members.begin(), members.end(), is_node);
    // The failures belong to the last absence of the node, and must not delay the fence after the next one.
    if (member && absent_.contains(node)) failing_.erase(name);
    const auto known = absent_.find(node);
    const bool leases = replica.is_orphaned(node);
    // A host in the ring of which nothing is known may have lost its resource manager a moment ago.
    const bool unknown = newcomer && replica.is_in_ring(node) && !has_standing(replica.cib(), replica.uuid_of(node));
    // A process that has reconnected sees no departure, and learns only here that the node is lost.
    const bool unseen = stands == Standing::lost && !replica.is_fencing_enabled() && may_have_been_dropped(replica, now);
    if (member) unobserved_.forget(node);
    if (member || (stands == Standing::left && !unknown))
      absent_.erase(node);
    else if (known == absent_.end() || (stands == Standing::process_gone && known->second.standing != stands))
      absent_[node] = {now, stands, false, leases, unseen, grace_applies(grace_, replica), newcomer};
    else
      known->second.told = false;
  }
}

void Leader::on_departure(const Replica& replica, NodeId node, Standing standing, Instant now) {
  dirty_ = membership_changed_ = true;
  // No result of it can come any more: what it was doing has ended with it, and is no failure of the resource.
  engine_.on_node_lost(replica.name_of(node));
  if (standing == Standing::left) {
    absent_.erase(node);
    return;
  }
  auto& absent = absent_[node];
  // Its process died well before its host vanished: what it had may live on until the leases end.
  const bool had_time = absent.standing == Standing::process_gone && now > absent.since + both_died_within;
  if (standing == Standing::lost && had_time && absent.since != Instant{})
    absent.lease = true;
  else
    absent = {now, standing, false, false};
  absent.standing = standing;
  absent.has_grace = absent.has_grace || grace_applies(grace_, replica);
  absent.unseen = standing == Standing::lost && may_have_been_dropped(replica, now);
}

/// Returns whether a node that is lost at `now` may be running, and may have lost this node first.
bool Leader::may_have_been_dropped(const Replica& replica, Instant now) const {
  const auto is_recent = [now](const std::optional<Instant>& time) { return time && now < *time + found_again_within; };
  if (is_recent(woke_)) return true;
  // With fencing, nothing starts before the fence, and a wait on only one side could cancel out a fence delay.
  if (!is_recent(dropped_at_) || replica.is_fencing_enabled()) return false;
  // If other nodes remain, a guard time normally covers the rejoin, and a lasting failure is recovered sooner.
  return replica.ring().members.size() == 1 || replica.guard_time() == Duration::zero();
}

void Leader::on_quorum(const Replica& replica, bool regained, Instant now) {
  if (regained)
    unobserved_.begin(replica, now);
  else
    unobserved_.on_vote(now);
  for (auto& [node, absent] : absent_) {
    if (absent.standing != Standing::lost || (absent.lease && !absent.has_grace)) continue;
    absent.since = now;
    absent.full_grace = absent.full_grace || regained;
  }
}

void Leader::on_pause(const Replica& replica, Instant last_step, Instant now) {
  woke_ = now;
  // A paused host hears no node, so that time does not count as their silence. With two nodes it keeps its quorum,
  // and would fence a healthy peer as soon as it resumes.
  for (const auto& [node, ends] : suspects(replica, last_step)) {
    // After a long pause the wait starts again. Short ones only extend it, so that an overloaded DC still fences.
    auto& since = absent_[node].since;
    const auto pause = now - last_step;
    since = 2 * pause > ends - since ? now : since + pause;
  }
}

Duration Leader::batching_time() const { return batching_time_for(planned_resources_); }

bool Leader::collects_membership_change(const Replica& replica, Instant now) {
  // A lost node causes several inputs, and a sync is a long step already. One plan in a step of its own follows them.
  // A further change does not extend the wait.
  if (std::exchange(membership_changed_, false) && !membership_due_) {
    // A new DC has made no plan yet.
    const auto configured = replica.cib().section("resources").children();
    const auto count = static_cast<std::size_t>(std::distance(configured.begin(), configured.end()));
    membership_due_ = now + batching_time_for(std::max(planned_resources_, count));
  }
  // A partition without quorum must stop its resources before the guard time ends, so it never waits.
  if (membership_due_ && (now >= *membership_due_ || !replica.may_act())) membership_due_.reset();
  return membership_due_.has_value();
}

void Leader::on_configuration_change(Instant now) {
  shorten_fence_pauses(now);
  collect_change(now);
}

void Leader::collect_change(Instant now) {
  if (batching_time() == Duration::zero())
    dirty_ = true;
  else if (!changes_due_)
    changes_due_ = now + batching_time();
}

void Leader::on_declared_lost(NodeId node) {
  absent_.erase(node);
  dirty_ = true;
}

void Leader::on_request(const OpRequest& request, bool accepted, Instant now) {
  const auto& op = request.operation;
  unordered_.erase(op.transition_key);
  if (!accepted) {
    engine_.on_result(op.resource, request.node, op.task, op.interval, 1, false);
    dirty_ = true;
  } else if (op.task == "cancel" || is_record_only(op.task)) {
    engine_.on_result(op.resource, request.node, op.task, op.interval, 0, true);
  } else {
    backlog_.on_request(request, now);
  }
}

void Leader::on_limit_violation(const OpRequest& request, Instant now) {
  on_request(request, false, now);
  refused_[request.operation.resource] = now + retry_refused_after;
}

void Leader::on_result(const OpResult& message, bool unexpected, Instant now) {
  const auto& result = message.result;
  const auto& op = result.operation;
  const bool executed = result.status != model::OpStatus::cancelled;
  backlog_.on_result(message);
  // A node can stop a resource on its own. That result does not answer a request that has not even been ordered.
  const auto verdict = is_unordered(op, message.node)
                           ? transition::Verdict::foreign
                           : engine_.on_result(op.resource, message.node, op.task, op.interval, result.rc, executed,
                                               op.transition_key);
  if (unexpected || verdict != transition::Verdict::expected) on_unplanned_result(now);
  if (is_failure(result)) repeated_.on_failure(op.resource);
  if (executor::ends_recurring(op.task)) drop_recurring(op.resource, message.node);
}

void Leader::on_unplanned_result(Instant now) {
  // A node that returns reports a probe for each resource that it had, and one fault can make many monitors fail.
  // A plan for each result would keep the main loop of a large cluster busy, so only the first one is planned at once.
  constexpr int series_factor = 4;
  if (now < std::exchange(result_series_end_, now + series_factor * batching_time()))
    collect_change(now);
  else
    dirty_ = true;
}

bool Leader::is_unordered(const executor::Operation& operation, const std::string& node) const {
  return std::ranges::any_of(unordered_, [&](const auto& entry) {
    const OpRequest& request = entry.second;
    return request.node == node && request.operation.resource == operation.resource &&
           request.operation.task == operation.task && request.operation.interval == operation.interval;
  });
}

/// A stop or a change of role ends recurring operations without a word: one that was still on its way gives no result
/// any more.
void Leader::drop_recurring(const std::string& resource, const std::string& node) {
  for (const auto& firing : engine_.recurring_in_flight(resource, node)) {
    const auto& action = firing.action;
    engine_.on_result(resource, node, std::string(action.operation()), action->interval, 1, false);
    dirty_ = true;
  }
}

bool Leader::may_plan(const Replica& replica) const {
  return replica.may_act() || (!replica.quorum().quorate && !replica.stops_without_quorum());
}

std::set<std::string> Leader::guarded(const Replica& replica, Instant now) const {
  std::set<std::string> nodes;
  for (const auto& [node, absent] : absent_) {
    const bool waiting = absent.standing == Standing::process_gone || now < absent.since + patience(replica, absent);
    if (waiting) nodes.insert(replica.name_of(node));
  }
  return nodes;
}

bool Leader::has_grace(const Replica& replica, const Absent& absent) const {
  return absent.has_grace || grace_applies(grace_, replica);
}

Duration Leader::patience(const Replica& replica, const Absent& absent) const {
  const auto least = absent.unseen ? found_again_within : Duration::zero();
  const bool process = absent.standing == Standing::process_gone || absent.lease;
  // The absent node keeps its resources and leases for the grace period, and needs the usual time after that.
  auto wait = process ? replica.process_grace() : replica.guard_time();
  if (!has_grace(replica, absent)) return std::max(least, wait);
  // The loss of a process is noticed without the link timeout, and systemd may need the whole period to restart it.
  const bool is_full = absent.full_grace || absent.standing == Standing::process_gone;
  const auto grace = is_full ? grace_.total : grace_.after_detection;
  // A lease is extended by whole seconds.
  wait += process ? std::chrono::ceil<std::chrono::seconds>(grace) : grace;
  return std::max(least, wait);
}

std::map<NodeId, Instant> Leader::suspects(const Replica& replica, Instant now) const {
  std::map<NodeId, Instant> all;
  for (const auto& [node, absent] : absent_)
    if (const auto ends = absent.since + patience(replica, absent); now < ends && has_grace(replica, absent))
      all.emplace(node, ends);
  return all;
}

void Leader::set_timers(const Replica& replica, Instant now) {
  timer_ = unobserved_.next_end(replica, grace_, now);
  for (const auto& [node, absent] : absent_) {
    const auto ends = absent.since + patience(replica, absent);
    if (ends > now && (!timer_ || ends < *timer_)) timer_ = ends;
  }
}

void Leader::declare_lost(const Replica& replica, Instant now, Duties& duties) {
  for (auto& [node, absent] : absent_) {
    const auto grace = patience(replica, absent);
    if (absent.standing != Standing::process_gone || absent.told || now < absent.since + grace) continue;
    absent.told = true;
    duties.messages.emplace_back(NodeLost{node});
    duties.notes.push_back(
        Note{Level::warning, msg::event::resource_manager_timed_out(replica.name_of(node), to_ms(grace))});
  }
}

Leader::Duties Leader::perform(const Replica& replica, Instant now, WallTime wall) {
  Duties duties;
  if (later_ && now >= *later_) {
    dirty_ = true;
    later_.reset();
  }
  set_timers(replica, now);
  const bool acting = may_plan(replica);
  if (replica.may_act()) declare_lost(replica, now, duties);
  const auto guards = guarded(replica, now);
  if (std::exchange(guarded_before_, guards) != guards) dirty_ = true;
  const auto unobserved = unobserved_.waiting(replica, grace_, now);
  if (std::exchange(unobserved_before_, unobserved) != unobserved) dirty_ = true;
  if (recheck_ && now >= *recheck_) {
    dirty_ = true;
    recheck_.reset();
  }
  expire(now, wall, duties);
  const bool finished = fired_ && engine_.state() != transition::State::running;
  // A plan for a lost node stops whatever depends on its resources, so none is made while that node may still return.
  // Nor is one made from a CIB that lacks requests under way: it could promote a second instance.
  const bool is_waiting = collects_membership_change(replica, now) || !suspects(replica, now).empty();
  if (changes_due_ && now >= *changes_due_) {
    dirty_ = true;
    changes_due_.reset();
  }
  if (acting && !is_waiting && unordered_.empty() && (dirty_ || finished)) plan(replica, now, wall, duties);
  // The running plan does not know the changes that are being collected, so it fires nothing more.
  if (acting && !is_waiting && !dirty_ && !changes_due_) fire(replica, now, wall, duties);
  if (!acting) engine_.clear();
  tell_idle(replica, acting, duties);
  return duties;
}

void Leader::tell_idle(const Replica& replica, bool acting, Duties& duties) {
  const bool settled = acting ? !dirty_ && !changes_due_ && !later_ && !fired_ : !replica.quorum().quorate;
  const bool waits = !guarded_before_.empty() || (replica.may_act() && !unobserved_before_.empty());
  if (!settled || waits || replica.is_idle() || idle_told_ == replica.position()) return;
  if (engine_.state() == transition::State::running || replica.has_pending()) return;
  idle_told_ = replica.position();
  repeated_.clear();
  duties.messages.emplace_back(Idle{replica.position()});
}

void Leader::plan(const Replica& replica, Instant now, WallTime wall, Duties& duties) {
  const bool nothing_happened = !std::exchange(dirty_, false) && !changes_due_;
  changes_due_.reset();
  later_.reset();
  fired_ = false;
  if (!nothing_happened)
    for (auto& [target, failing] : failing_) failing.goes_on = true;
  std::erase_if(refused_, [now](const auto& entry) { return entry.second <= now; });
  overtaking_fences_.clear();
  scheduler::PlanOptions options;
  if (replica.can_absent_node_act())
    options.unfences_first = std::bind_front(&Leader::unfences_first, this, std::cref(replica), now, wall);
  options.holds = holds(replica, true, now);
  options.utc_offset = utc_offset_;
  options.may_complete_migration = std::bind_front(&Replica::may_complete_migration, &replica);
  const auto cluster = scheduler::read_cluster_state(replica.cib(), wall, utc_offset_);
  auto plan = scheduler::plan(replica.cib(), cluster, options);
  transition::mark_urgent_milestones(plan);
  mark_moving_addresses(plan);
  placement_reasons_ = placement_reasons_of(cluster, plan);
  for (const auto& [resource, until] : refused_) on_change(now, until - now);
  replan_after_fence_delays(plan, delayed_fences(replica, true, now), now);
  duties.planned = activations_of(plan);
  planned_resources_ = plan.placements.size();
  tell_plan(plan, duties);
  auto next_look = plan.pace.recheck_interval;
  if (plan.recheck_at) {
    const std::chrono::milliseconds until(std::max<std::int64_t>(1, plan.recheck_at->seconds - wall.seconds) * 1000);
    next_look = next_look.count() > 0 ? std::min(next_look, until) : until;
  }
  constexpr std::chrono::milliseconds longest = std::chrono::days(365);  // an Instant ends after 292
  recheck_ = next_look.count() > 0 ? std::optional(now + std::min(next_look, longest)) : std::nullopt;
  const auto limits = limits_of(plan.pace);
  engine_.set_plan(std::move(plan), limits, nothing_happened);
}

model::Holds Leader::holds(const Replica& replica, bool is_dc, Instant now) const {
  model::Holds all;
  all.guarded_nodes = guarded(replica, now);
  all.unobserved_nodes = unobserved_.waiting(replica, grace_, now);
  // A request runs as soon as it is delivered on its node. A lost node may thus have begun a start that never
  // reached this partition.
  for (const auto& [node, absent] : absent_)
    if (absent.standing == Standing::lost && all.guarded_nodes.contains(replica.name_of(node)))
      all.unobserved_nodes.insert(replica.name_of(node));
  all.fencing_blockers = fencing_blockers(replica, delayed_fences(replica, is_dc, now));
  for (const auto& entry : replica.fences().entries())
    if (entry.is_pending_fence() && replica.is_being_fenced(entry.record.target))
      all.nodes_being_fenced.insert(entry.record.target);
  for (const auto& [resource, until] : refused_)
    if (now < until) all.refused_resources.insert(resource);
  // A pause of another member does not affect the DC's plan.
  if (!is_dc) return all;
  for (const auto& [node, absent] : absent_)
    if (all.lost_during_pause.empty() && absent.unseen && all.guarded_nodes.contains(replica.name_of(node)))
      all.lost_during_pause = replica.name_of(node);
  return all;
}

void Leader::fire(const Replica& replica, Instant now, WallTime wall, Duties& duties) {
  const auto by = replica.leader().value_or(groups::Member{}).node;
  for (;;) {
    const auto firings = engine_.fire(now);
    if (firings.empty()) return;
    for (const auto& firing : firings) {
      const auto& action = firing.action;
      if (action->task == scheduler::Task::shutdown) {
        // The node sees for itself that nothing is left to hand over.
        engine_.on_shutdown(action.node());
        continue;
      }
      fired_ = true;
      if (scheduler::uses_fence_device(action->task)) {
        // One that is at work already serves as well.
        if (replica.fences().is_pending(action.node())) continue;
        targets_to_stop_.erase(action.node());
        if (overtaking_fences_.contains(action.node())) targets_to_stop_.insert(action.node());
        duties.messages.emplace_back(FencePlanned{fence_request_of(action, replica.name_of(by), wall)});
        continue;
      }
      repeated_.on_fired(action);
      OpRequest request{action.node(), wall, operation_of(firing, by, replica.lineage())};
      // A start always belongs to the current plan. Only notifications are fired from older plans.
      if (action->task == scheduler::Task::start && !placement_reasons_[action->resource].empty())
        request.operation.meta[model::placement_reason_attribute] = placement_reasons_[action->resource];
      unordered_.insert_or_assign(request.operation.transition_key, request);
      duties.messages.emplace_back(std::move(request));
    }
  }
}

void Leader::expire(Instant now, WallTime wall, Duties& duties) {
  const auto backlog_ends = [this](const transition::ActionRef& one) {
    return backlog_.ends_at(one.node(), one.resource().name);
  };
  for (const auto& firing : engine_.expire(now, backlog_ends)) {
    const auto& action = firing.action;
    dirty_ = true;
    std::erase_if(unordered_, [&](const auto& entry) { return entry.first.starts_with(transition::key_of(firing)); });
    if (!scheduler::runs_agent(action->task)) continue;
    OpResult late{action.node(), {}};
    late.result.operation.resource = action.resource().name;
    late.result.operation.klass = action.resource().standard;
    late.result.operation.provider = action.resource().provider;
    late.result.operation.type = action.resource().type;
    late.result.operation.task = action.operation();
    late.result.operation.interval = action->interval;
    late.result.operation.expected_rc = action->expected_rc;
    late.result.operation.meta = action.attributes().meta;
    late.result.rc = 1;
    late.result.status = model::OpStatus::timeout;
    late.result.exit_reason = msg::controller::no_result();
    late.result.last_rc_change = late.result.last_run = wall;
    duties.messages.emplace_back(std::move(late));
  }
}

/// What the plan before this one said already is not said again.
void Leader::tell_plan(const scheduler::Plan& plan, Duties& duties) {
  Notes notes;
  for (const auto& warning : plan.warnings) notes.push_back({Level::warning, warning});
  for (const auto& placement : plan.placements)
    if (auto event = plan_event(plan, placement); !event.empty()) notes.push_back({Level::notice, std::move(event)});
  std::set<UserMessage> told;
  for (const auto& line : notes)
    if (told.insert(line.message).second && !told_.contains(line.message)) duties.notes.push_back(line);
  told_ = std::move(told);
}

std::optional<Instant> Leader::next_deadline() const {
  auto next = timer_;
  const auto earlier = [&next](const std::optional<Instant>& other) {
    if (other && (!next || *other < *next)) next = other;
  };
  earlier(recheck_);
  earlier(later_);
  earlier(changes_due_);
  earlier(membership_due_);
  earlier(engine_.next_deadline());
  return next;
}

}  // namespace relevo::controller
