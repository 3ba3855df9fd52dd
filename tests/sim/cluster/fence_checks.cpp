// Checks of fencing. They judge each call of a fence device by what really happened in the simulation, not by what the
// controllers believe.
#include <algorithm>

#include "resmgr/executor/fence_agent.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

/// The time that a cluster needs to react to a change of membership or quorum. A call that was already on its way
/// cannot be stopped sooner.
constexpr Duration reaction_time = 250ms;
/// This many successful fences of one node, without a new fault between them, are a fence loop.
constexpr int fence_loop_length = 3;
/// After a device's success, the cluster can need this long to compare it with the signs of life.
constexpr Duration confirmation_time = 6s;

}  // namespace

bool World::hears(const Host& observer, const Host& target) {
  if (!target.process || target.process->paused || target.paused || observer.paused) return false;
  const auto& ours = bus_.at(observer.id);
  const auto& theirs = bus_.at(target.id);
  return observer.side == target.side && ours.up && theirs.client && ours.ring == theirs.ring &&
         ours.group.contains(*theirs.client);
}

/// Records since when each node has had quorum, and since when it has heard or not heard each other node.
void World::observe_membership() {
  observed_ = bus_.changes();
  for (auto* observer : nodes_) {
    auto& evidence = observer->evidence;
    const auto& quorum = bus_.at(observer->id).quorum;
    if (quorum.quorate || quorum.in_doubt) {
      if (!evidence.quorate_since) evidence.quorate_since = now_;
    } else if (evidence.quorate_since) {
      evidence.quorate_since.reset();
      evidence.quorum_lost_at = now_;
      // A fence can take the last needed vote with it. The partition then cannot record the success.
      for (auto* target : nodes_)
        if (target != observer && now_ < target->evidence.fenced_at + simultaneous_within)
          target->evidence.fenced_at_fault.reset();
    }
    for (auto* target : nodes_) {
      if (target == observer) continue;
      auto& contact = evidence.contacts[target->id];
      const bool heard = hears(*observer, *target);
      if (heard) target->evidence.fenced_at_fault.reset();
      if (heard == contact.established) continue;
      contact.established = heard;
      if (heard)
        contact.since = now_;
      else if (now_ > contact.since + reaction_time)  // a shorter contact does not end a silence
        contact.silent_since = now_;
    }
  }
}

void World::check_fence_call(const Host& caller, const AgentRun& run) {
  auto& target = hosts_.at(*run.target);
  ++target.evidence.fence_attempts;
  const auto call = fmt::format("{} calls {} to fence {}", caller.name, run.resource, target.name);
  count("fence calls");
  // A process that was paused reads its backlog in order, and cannot know yet what has happened since.
  const bool just_resumed = caller.process && now_ < caller.process->resumed_at + reaction_time;
  if (!caller.evidence.quorate_since && now_ > caller.evidence.quorum_lost_at + reaction_time && !just_resumed &&
      !ignores_quorum_)
    violation(Check::fence_without_quorum, call + " without quorum");
  if (target.evidence.requested) return;
  if (&caller == race_loser_.first && caller.evidence.fence_attempts == race_loser_.second)
    violation(Check::healthy_node_fenced, call + " first, although only that node has a carrier");
  // A node that fences itself after a failed stop cannot know that another partition has cut it off from the storage.
  const bool cannot_know = &caller == &target && target.key_removed_since_boot;
  // Rule P15: the watchdog level may begin while the success of the power level is unconfirmed. Both are one fence.
  const bool overlaps = scenario_.fencing == Fencing::watchdog_levels && !run.is_fence_agent &&
                        now_ < target.evidence.fenced_at + confirmation_time;
  if (target.evidence.fenced_at_fault == faults_ && !cannot_know && !overlaps)
    violation(Check::double_fence, call + ", which was fenced successfully and has not rejoined");
  if (const auto cause = harmless_fault_ + planned_work_; !cause.empty())
    violation(Check::healthy_node_fenced, fmt::format("{} after {}", call, cause));
  else if (const auto reason = why_healthy(caller, target); !reason.empty())
    violation(Check::healthy_node_fenced, fmt::format("{}, {}", call, reason));
  if (failed() && caller.process) log("the CIB of the caller:\n{}", caller.process->controller.snapshot().cib);
}

std::string World::why_healthy(const Host& caller, const Host& target) {
  if (!target.in_node_list) return "which was removed from the cluster";
  if (!target.up || target.evidence.stop_failed) return {};
  if (target.evidence.just_added) return "which was just added and has never run anything";
  if (&caller == &target) return "which is the caller itself and has no failed stop";
  const auto& contact = caller.evidence.contacts.at(target.id);
  const auto aware_since = std::max(contact.since, caller.process ? caller.process->resumed_at : now_);
  if (contact.established && now_ > aware_since + reaction_time)
    return fmt::format("which has been a member for {} ms and has no failed stop", to_ms(now_ - contact.since));

  // No daemon will stop those resources, so waiting for the node would gain nothing.
  if (target.evidence.left_resources) return {};

  // The node that decided may be any member of the caller's partition, so the longest wait among them counts.
  Duration silence{0}, quorum_held{0};
  for (const auto* member : nodes_) {
    if (member == &target || (member != &caller && bus_.at(member->id).ring != bus_.at(caller.id).ring)) continue;
    silence = std::max(silence, now_ - member->evidence.contacts.at(target.id).silent_since);
    if (member->evidence.quorate_since) quorum_held = std::max(quorum_held, now_ - *member->evidence.quorate_since);
  }
  if (silence < failure_grace) return fmt::format("which has been silent for only {} ms", to_ms(silence));
  if (caller.evidence.quorate_since && quorum_held < failure_grace)
    return fmt::format("which is up, only {} ms after the partition gained quorum", to_ms(quorum_held));
  return {};
}

void World::record_fence_order(const executor::Operation& operation) {
  if (!executor::is_off_or_reboot(operation)) return;
  for (auto* target : nodes_)
    if (target->name == operation.meta.at("target")) target->evidence.may_have_lost_job = false;
}

/// Runs when a fence agent reports success to the daemon that started it.
void World::record_fence(const Host& caller, const AgentRun& run, std::uint64_t faults_at_call) {
  if (run.resource == "pdu-a") return;  // the level is complete only after pdu-b
  auto& target = hosts_.at(*run.target);
  count("successful fences");
  target.evidence.fenced_at = now_;
  // Another fault since the call can lose the result, and then the cluster has to fence again.
  const auto is_heard = [&](const Host* node) { return node != &target && hears(*node, target); };
  // Rule P2 in docs/internals/safety.md discards the result if the caller has lost quorum during the call.
  const bool is_discarded = scenario_.arbiter && caller.evidence.quorum_lost_at > run.started;
  // No other node can know of a fence that a node has carried out on itself while it was alone.
  // A node that takes over a job does not know its calls, and repeats them.
  if (&caller != &target && !is_discarded && !target.evidence.may_have_lost_job &&
      std::ranges::none_of(nodes_, is_heard))
    target.evidence.fenced_at_fault = faults_at_call;
  // A call that began before the last fault does not count toward a loop, because that fault can lose its result.
  if (faults_at_call != faults_) return;
  if (++target.evidence.fences_since_fault >= fence_loop_length && !target.evidence.stop_failed)
    violation(Check::fence_loop, fmt::format("{} was fenced {} times without a new fault", target.name,
                                             target.evidence.fences_since_fault));
}

/// A node that rejoins while its fence device is working is about to lose power, so it must not get resources.
void World::check_no_fence_in_progress(const Host& host, const AgentRun& run) {
  for (auto* caller : nodes_)
    for (const auto& [id, call] : caller->agents) {
      const bool is_pending = call.target == host.id && !call.device_acted && call.generation == caller->generation &&
                              (call.action == "off" || call.action == "reboot");
      if (!is_pending || caller == &host) continue;
      const auto& contact = caller->evidence.contacts.at(host.id);
      if (!contact.established || contact.since <= call.started) continue;
      const auto text = fmt::format("{} of {} begins on {} while {} is fencing that node", run.action, run.resource,
                                    host.name, caller->name);
      // A caller that was cut off learns only when it rejoins that the others have ended the fence. It then needs a
      // moment to kill its agent. The event is dropped if the agent has ended by then.
      const auto grace = std::max<Duration>(contact.since + reaction_time - now_, 0s);
      on_agent(*caller, id, grace, [this, text] { violation(Check::start_during_fence, text); });
    }
}

}  // namespace relevo::sim
