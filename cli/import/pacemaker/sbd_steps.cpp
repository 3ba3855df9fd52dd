// Turns fencing off and on, and orders the stops so that no watchdog expires.
#include "cli/import/pacemaker/sbd_steps.hpp"

#include <algorithm>
#include <ctime>

#include "cli/admin/sbd/node_report.hpp"
#include "cli/admin/sbd/pause.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/migrate.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::migrate {
namespace {

/// A cluster property, which records that the migration has disabled fencing.
constexpr const char* fencing_marker = "relevo-migrate-fencing";
constexpr std::chrono::hours rollback_pause{1};

Status update_property(const Stack& stack, const char* name, const char* value) {
  const auto set = run_stack_tool(stack, "crm_attribute", {"--name", name, "--update", value});
  return set ? Status() : pass(set.error());
}

/// Sets the old name too, because Pacemaker 2 ignores the new one.
Status set_fencing(const Stack& stack, const cib::Document& cib, const char* value) {
  auto set = update_property(stack, "stonith-enabled", value);
  return set && edit::properties(cib).contains("fencing-enabled") ? update_property(stack, "fencing-enabled", value)
                                                                  : set;
}

/// Selects the one node that changes cluster.conf, because concurrent reloads fail.
bool is_first_member(const sbd_admin::LiveState& live) {
  return !live.members.empty() && std::ranges::min(live.members) == live.local_node;
}

bool is_paused(const sbd_admin::LiveState& live) {
  return live.watchdog.paused_until && live.watchdog.paused_until->seconds > std::time(nullptr);
}

}  // namespace

Status suspend_fencing(const Stack& stack, const cib::Document& cib) {
  if (!cib::bool_option(cib, "stonith-enabled")) return {};
  if (auto marked = update_property(stack, fencing_marker, "true"); !marked) return marked;
  return set_fencing(stack, cib, "false");
}

Result<UserMessage> pending_pacemaker_stops() {
  const auto& stack = pacemaker_stack();
  if (is_active(stack.manager_unit)) return msg::migrate::stack_stopping(stack.name);
  if (!is_active(stack.membership_unit)) return UserMessage();
  const auto groups = run_stack_tool(stack, "corosync-cpgtool", {"-e", "-n"});
  if (!groups) return groups.error().reason;
  for (const auto& group : words(*groups))
    for (const auto* daemon : {"crmd", "cib", "attrd", "stonith-ng", "pacemaker"})
      if (group.starts_with(daemon)) return msg::migrate::pacemaker_running_elsewhere();
  return UserMessage();
}

Result<UserMessage> pending_disarming() {
  const auto cluster = sbd_admin::read_cluster({});
  if (!cluster) return cluster.error().reason;
  if (!cluster->live) return UserMessage();
  const auto& live = *cluster->live;
  if (!is_paused(live)) {
    // Without enough nodes for a pause, the clean stop of each node disarms its watchdog.
    if (!live.quorate || !sbd_admin::check_can_disarm(*cluster)) return UserMessage();
    const auto paused = is_first_member(live) ? sbd_admin::pause_fencing({}, rollback_pause) : Status();
    return paused ? msg::migrate::watchdog_still_armed(live.local_node) : paused.error().reason;
  }
  for (const auto& node : live.members)
    if (cluster->state_of(node).mode == watchdog::Mode::armed) return msg::migrate::watchdog_still_armed(node);
  return UserMessage();
}

Result<UserMessage> pending_arming() {
  const auto cluster = sbd_admin::read_active_cluster({});
  if (!cluster) return cluster.error().reason;
  if (is_paused(*cluster->live) && is_first_member(*cluster->live))
    if (const auto resumed = sbd_admin::resume_fencing({}); !resumed) return resumed.error().reason;
  for (const auto& node : cluster->live->members)
    if (const auto state = cluster->state_of(node);
        !sbd_admin::is_ready(state.mode) || state.mode == watchdog::Mode::paused)
      return state.problem.empty() ? msg::migrate::watchdog_not_armed(node)
                                   : sbd_admin::about_node(node, state.problem);
  return UserMessage();
}

Result<UserMessage> pending_fencing(const Stack& stack) {
  const auto cib = read_cib(stack);
  if (!cib) return cib.error().reason;
  if (!edit::properties(*cib).contains(fencing_marker)) return UserMessage();
  if (const auto set = set_fencing(stack, *cib, "true"); !set) return set.error().reason;
  const auto deleted = run_stack_tool(stack, "crm_attribute", {"--name", fencing_marker, "--delete"});
  return deleted ? UserMessage() : deleted.error().reason;
}

}  // namespace relevo::cli::migrate
