// Translates between fence calls and the commands of the membership daemon.
#include "resmgr/controller/node/watchdog_calls.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/controller/replica/fence_rules.hpp"
#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::controller {
namespace {

/// A resource manager is in sync within this time after its node has rejoined the Totem ring.
constexpr auto sync_after_rejoin = std::chrono::seconds(1);

const FenceEntry* fence_of_call(const executor::Operation& call, const Replica& replica) {
  const auto* entry = replica.fences().find(fence_number(call.transition_key).value_or(0));
  return entry != nullptr && has_other_target(call, *entry) ? nullptr : entry;
}

/// Returns why a call cannot be executed, or an empty message.
UserMessage watchdog_call_refusal(const executor::Operation& call, const WatchdogConnection& daemon,
                                  const NodeView& node) {
  if (!daemon.is_enabled()) return msg::self_fencing::device_needs_watchdog(call.resource);
  if (model::is_sbd_agent(call.type) && daemon.node(node.id()).disks == 0)
    return msg::self_fencing::device_needs_disk(call.resource);
  return {};
}

bool asks_for_crash_dump(const executor::Operation& call) {
  const auto value = call.parameters.find("crashdump");
  return model::is_sbd_agent(call.type) && value != call.parameters.end() && parse_bool(value->second).value_or(false);
}

bool is_watchdog_call_wanted(const executor::Operation& call, const NodeView& node) {
  const auto& replica = node.replica;
  const auto& quorum = replica.quorum();
  if (node.has_lost_cluster() || (!quorum.quorate && !quorum.in_doubt && !replica.ignores_quorum())) return false;
  if (!node.sync.is_synced()) return true;
  // Unlike the call of a device, this one can be withdrawn. A target that has rejoined has reported its resources.
  const auto* entry = fence_of_call(call, replica);
  return entry != nullptr && entry->is_pending_fence() && !(entry->planned && entry->returned);
}

}  // namespace

watchdog::FenceAction WatchdogCalls::action_for(const OpenCall& call, const Replica& replica, Instant now) const {
  if (call.operation.task == "off") return watchdog::FenceAction::off;
  if (asks_for_crash_dump(call.operation)) return watchdog::FenceAction::crashdump;
  // A node that is lost or is just rejoining may stop its resources instead of resetting. Any other target has a failed
  // stop or no resource manager, or an administrator wants it rebooted.
  const auto* entry = fence_of_call(call.operation, replica);
  const bool is_absent = !replica.is_in_ring(call.target) || now < ring_formed_ + sync_after_rejoin;
  const bool may_stop = entry != nullptr && entry->planned && is_absent && !replica.is_member(call.target);
  return may_stop ? watchdog::FenceAction::wait : watchdog::FenceAction::reset;
}

void WatchdogCalls::begin(executor::Operation call, WatchdogConnection& daemon, const NodeView& node, Turn& turn) {
  const auto name = call.meta["target"];
  const auto target = node.replica.node_of(name);
  const auto refusal = target ? watchdog_call_refusal(call, daemon, node) : msg::controller::unknown_node(name);
  if (!refusal.empty()) return finish(std::move(call), refusal);
  const bool is_delayed = call.meta[model::self_fencing_mark] == model::self_fencing_delayed;
  OpenCall open{std::move(call), *target};
  if (!is_watchdog_call_wanted(open.operation, node))
    return finish(std::move(open.operation), msg::fencing::call_cancelled(), model::OpStatus::cancelled);
  const watchdog::FenceRequest request{*target, action_for(open, node.replica, turn.now),
                                       cib::least_watchdog_wait(node.replica.cib(), daemon.node(*target).timeout),
                                       is_delayed};
  calls_.emplace(daemon.send(request, turn), std::move(open));
}

void WatchdogCalls::on_answer(const WatchdogAnswer& answer) {
  if (auto call = calls_.extract(answer.id)) finish(std::move(call.mapped().operation), answer.error);
}

void WatchdogCalls::cancel_unwanted(WatchdogConnection& daemon, const NodeView& node, Turn& turn) {
  std::erase_if(calls_, [&](const auto& entry) {
    const OpenCall& call = entry.second;
    if (is_watchdog_call_wanted(call.operation, node)) return false;
    if (daemon.state()) daemon.send(watchdog::CancelFence{call.target}, turn);
    finish(call.operation, msg::fencing::call_cancelled(), model::OpStatus::cancelled);
    return true;
  });
}

void WatchdogCalls::finish(executor::Operation call, const UserMessage& error, model::OpStatus status) {
  auto& result = results_.emplace_back();
  result.operation = std::move(call);
  result.rc = error.empty() ? model::ocf_ok : model::ocf_error;
  result.status = status;
  result.exit_reason = error;
}

std::chrono::seconds disk_race_delay(const watchdog::State& state) {
  std::chrono::seconds delay{0};
  for (const auto& node : state.nodes)
    if (node.disks > 0) delay = std::max(delay, node.timeout);
  return delay;
}

std::chrono::seconds self_fencing_timeout(const watchdog::State& state, const cib::Document& document) {
  Duration wait{0};
  std::chrono::seconds timeout{0};
  for (const auto& node : state.nodes) {
    wait = std::max(wait, node.fence_wait.value_or(Duration::zero()));
    timeout = std::max(timeout, node.timeout);
  }
  wait = std::max(wait, cib::least_watchdog_wait(document, timeout));
  return std::chrono::ceil<std::chrono::seconds>(wait + wait / 5) + disk_race_delay(state);
}

}  // namespace relevo::controller
