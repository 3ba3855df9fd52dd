// Live migration, as libvirt performs it. The guest moves at some moment while `migrate_to` runs on the source.
//
// The hypervisors have their own network and know nothing of the cluster. The end of the agent on the source prevents
// the handover. So does a stop or a reboot on the target, unless the agent has not connected to it yet.
#include "resmgr/model/ocf.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::begin_migration(Host& source, RunId id) {
  auto& target = hosts_.at(*source.agents.at(id).migration_target);
  log("  {}: the migration to {} begins", source.name, target.name);
  if (target.up) target.incoming_from = source.id;
  const auto time = source.agent_time ? *source.agent_time : draw_duration(80, 100s);
  const auto until_handover = between(0s, time);
  on_agent(source, id, until_handover, [this, &source, id, rest = time - until_handover] {
    const bool has_moved = !fails(10) && hand_over(source, source.agents.at(id));
    on_agent(source, id, rest, [this, &source, id, has_moved] {
      const bool succeeds = has_moved && !fails(10);
      if (!succeeds) failure_injected_ = true;
      exit_agent(source, id, succeeds ? model::ocf_ok : model::ocf_error);
    });
  });
}

bool World::hand_over(Host& source, const AgentRun& run) {
  auto& target = hosts_.at(*run.migration_target);
  auto& service = source.services[run.resource];
  // Every second agent connects only now. That needs no random draw, which would change the stored scenarios.
  const bool connects_late = to_ms(run.started.time_since_epoch()) % 2 == 0 && target.up;
  const bool is_awaited = (connects_late || target.incoming_from == source.id) && !target.paused;
  if (!is_awaited || !service.running || !has_storage_access(source) || !has_storage_access(target)) return false;
  log("{} moves from {} to {}", run.resource, source.name, target.name);
  count("live migrations");
  target.incoming_from.reset();
  target.services[run.resource] = std::exchange(service, {});
  check_limits(run.resource);
  return true;
}

}  // namespace relevo::sim
