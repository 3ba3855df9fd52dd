// The rules that this file cites are those of docs/internals/shutdown.md.
#include "resmgr/controller/node/stop_duty.hpp"

namespace relevo::controller {
namespace {

StopDuty::Actor actor_of(const ShutdownFacts& facts) {
  using enum StopDuty::Actor;
  // Rule 2. Two actors would run every stop twice, so the node finishes what it has begun.
  if (facts.has_dc_failed || facts.has_begun_local_stop) return node;
  // Rule 1. Only the DC's plan honors the constraints that involve other nodes.
  if (facts.can_hand_over) return dc;
  return facts.awaits_sync ? dc_after_sync : node;
}

StopDuty::Scope scope_of(const ShutdownFacts& facts) {
  using enum StopDuty::Scope;
  // Rule 3. The history shows a failed resource as active until its stop, and the node would be fenced without that.
  // The node takes that stop over only if no DC will order it, and only in sync, because it reads the history.
  // Rule 4. A stop counts as activity, so without quorum it would give the watchdog a new reason for a reset.
  const bool is_alone = facts.is_synced && !facts.can_hand_over && (facts.has_quorum || !facts.has_watchdog);
  if (!facts.has_dc_failed && !is_alone) return active;
  // Rule 5. A stop ends the block. With fencing, the fence of this node would end it anyway.
  return facts.has_fencing ? blocked : failed;
}

}  // namespace

StopDuty stop_duty(const ShutdownFacts& facts) { return {actor_of(facts), scope_of(facts)}; }

}  // namespace relevo::controller
