// Compares the fence that the current CIB plans with the fence that the waiting changes would plan.
#include "resmgr/controller/dc/fence_repair.hpp"

#include <fmt/format.h>

#include <memory>

#include "resmgr/controller/action_requests.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::controller {
namespace {

/// A query can hang, or wait behind a call with the old parameters. It must not keep the command from ending.
constexpr auto longest_status_wait = std::chrono::seconds(5);

/// Returns the fence of `peer` that a DC with this CIB would request when its waits have ended.
std::optional<FenceRequest> planned_fence(const cib::Document& document, const std::string& self,
                                          const std::string& peer, WallTime wall, std::chrono::seconds utc_offset) {
  scheduler::PlanOptions options;
  options.utc_offset = utc_offset;
  const auto plan = std::make_shared<const scheduler::Plan>(
      scheduler::plan(document, scheduler::read_cluster_state(document, wall, utc_offset), options));
  for (scheduler::ActionId id = 0; id < plan->actions.size(); ++id) {
    const transition::ActionRef action(plan, id);
    if (!scheduler::uses_fence_device(action->task) || !action->runnable || action.node() != peer) continue;
    if (auto request = fence_request_of(action, self, wall); request.order.action != "on") return request;
  }
  return std::nullopt;
}

/// Returns a new request for the fence of `peer` that has failed in the current Totem ring, if there is one.
std::optional<FenceRequest> failed_fence(const Replica& replica, const std::string& self, const std::string& peer,
                                         WallTime wall) {
  const auto* last = replica.fences().newest(peer);
  if (last == nullptr || last->record.state != model::FenceState::failed || last->record.action == "on" ||
      last->number / model::fence_numbers_per_ring < replica.ring().ring.seq)
    return std::nullopt;
  return FenceRequest{.order = {.node = peer, .action = last->record.action, .client = last->record.client},
                      .origin = self,
                      .at = wall,
                      .reason = last->record.reason};
}

/// Returns a text that differs if a fence of `peer` would call other devices, or call them in another way.
std::string fence_settings(const cib::Document& document, const std::string& self, const std::string& peer,
                           WallTime wall) {
  auto text =
      fmt::format("{} {}", cib::text_option(document, "stonith-action"), cib::text_option(document, "stonith-timeout"));
  for (const auto& level : fencer::fencing_levels_for(document, {peer, false, {self}}, wall).levels) {
    text += ';';
    for (const auto& device : level) text += ' ' + device.id + ' ' + device.digest;
  }
  return text;
}

bool has_device(const cib::Document& document, const std::string& self, const std::string& peer, WallTime wall) {
  return !fencer::fencing_levels_for(document, {peer, false, {self}}, wall).levels.empty();
}

}  // namespace

void FenceRepair::evaluate(const Replica& replica, const std::string& peer,
                           const std::vector<const PendingCommands::Pending*>& waiting, WallTime wall,
                           std::chrono::seconds utc_offset) {
  auto copy = replica.cib().clone();
  // A change that cannot be applied gets its error when it is ordered.
  for (const auto* pending : waiting)
    if (auto applied = cib::apply(copy, std::get<cib::Change>(pending->command.what)))
      copy = std::move(applied->document);
  // A change that deletes the peer's entry is refused later, and must not hide the peer from this plan.
  if (!replica.check_unclean_nodes_kept(copy, /*has_status=*/true)) return;
  const auto self = replica.name_of(replica.ring().members.front());
  auto request = planned_fence(copy, self, peer, wall, utc_offset);
  const bool causes_fence = request && !planned_fence(replica.cib(), self, peer, wall, utc_offset);
  if (!causes_fence && fence_settings(copy, self, peer, wall) == fence_settings(replica.cib(), self, peer, wall))
    return;
  // Maintenance mode plans no fence. If an attempt to end it has failed, the corrected device repeats that attempt.
  if (!request && cib::bool_option(copy, "stonith-enabled") && has_device(copy, self, peer, wall))
    request = failed_fence(replica, self, peer, wall);
  // A change that disables fencing or removes the device takes effect only when it has been ordered.
  if (!request) return;
  state_ = State::running;
  copy_ = std::move(copy);
  request_ = std::move(request);
  const auto* last = replica.fences().newest(peer);
  earlier_fence_ = last != nullptr ? last->number : 0;
}

void FenceRepair::follow(const FenceEntry& fence, NodeId peer, PowerChecks& power_checks, Instant now) {
  if (failed_fence_ == 0) {
    if (fence.record.state != model::FenceState::failed) return;
    failed_fence_ = fence.number;
    failure_ = fence.record.reason_message();
    // A retry of the DC can overtake the query, and the reboot of a host that cannot be powered on always fails.
    // Without another query, the change would be refused although its device can prove that the host is off.
    if (!has_status_) power_checks.ask_again(peer);
    status_due_ = now + longest_status_wait;
  }
  const bool is_retried = fence.number != failed_fence_ && fence.record.state != model::FenceState::success;
  if (has_status_ || is_retried || now >= status_due_ || power_checks.has_asked_in_vain(peer, now))
    state_ = State::failed;
}

std::optional<FenceRequest> FenceRepair::advance(const Replica& replica, NodeId peer,
                                                 const std::vector<const PendingCommands::Pending*>& waiting,
                                                 const model::Holds& holds, PowerChecks& power_checks, Instant now,
                                                 WallTime wall, std::chrono::seconds utc_offset) {
  const auto name = replica.name_of(peer);
  std::vector<RequestId> ids;
  ids.reserve(waiting.size());
  for (const auto* pending : waiting) ids.emplace_back(pending->connection, pending->request);
  // A new change must not prolong the wait of those whose fence has already failed.
  if (ids != evaluated_ && (failed_fence_ == 0 || state_ == State::failed)) {
    const bool was_running = state_ == State::running;
    reset();
    evaluated_ = std::move(ids);
    evaluate(replica, name, waiting, wall, utc_offset);
    has_own_query_ = state_ == State::running && !was_running;
    if (has_own_query_) power_checks.ask_again(peer);
    status_due_ = now + longest_status_wait;
  }
  if (state_ != State::running) return std::nullopt;
  if (const auto* last = replica.fences().newest(name); last != nullptr && last->number > earlier_fence_) {
    // The DC's own retry uses the copy too, so any later fence is the attempt that the changes wait for.
    request_.reset();
    follow(*last, peer, power_checks, now);
    return std::nullopt;
  }
  const bool is_answered = power_checks.has_asked_in_vain(peer, now);
  has_status_ = has_status_ || (has_own_query_ && is_answered);
  // The peer gets its grace period and its time to boot, as with any other fence. A running attempt is not interrupted,
  // because an agent that is killed in the middle of a reboot leaves its target off.
  if (holds.guarded_nodes.contains(name) || holds.fencing_blockers.contains(name) || replica.fences().is_pending(name))
    return std::nullopt;
  // The power status comes first. The reboot of a host that cannot be powered on fails even with a corrected device.
  if (now < status_due_ && !is_answered) return std::nullopt;
  return std::exchange(request_, std::nullopt);
}

}  // namespace relevo::controller
