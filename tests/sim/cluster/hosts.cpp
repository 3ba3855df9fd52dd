// Hosts and their two daemons: booting, crashing and pausing.
#include <algorithm>

#include "resmgr/cib/apply.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::begin_boot(Host& host) {
  if (host.up || host.booting || host.broken || !host.has_power()) return;
  log("{} begins to boot", host.name);
  host.booting = true;
  ++host.boot;
  // Addresses with a lease make very fast reboots interesting too.
  const auto shortest = scenario_.has_fencing() ? 2000ms : 100ms;
  on_host(host, between(shortest, scenario_.longest_boot), [this, &host] {
    log("{} is up", host.name);
    host.booting = false;
    host.up = true;
    host.key_removed_since_boot = false;
    start_membership(host);
    start_process(host);
  });
}

void World::crash_host(Host& host) {
  if (!host.up && !host.booting) return;
  log("{} goes down", host.name);
  host.agents.clear();
  host.services.clear();
  host.paused = host.is_hung = host.has_exited_after_fence = false;
  kill_process(host);
  kill_membership(host);
  host.up = host.booting = false;
  ++host.boot;
  host.watchdog.armed.reset();
  host.backlog.clear();
  boot_kernel(host);
  host.has_had_process = false;
  host.restart_state.reset();
  host.kept_attributes.reset();
  host.lone_record = {};
  host.witness.hold.reset();
  store_.votes().on_release(host.id);
  host.is_renewing = false;
  if (host.in_node_list) bus_.end_tenure(host.id);
  host.incoming_from.reset();
  host.unmanaged.clear();
  host.lost_remembered = host.may_run_anything = host.stays_stopped = host.has_crash_loop = false;
  host.lost_attributes = host.disk.run_full = host.watchdog.has_unreported_reset = false;
  host.evidence.stop_failed = false;
}

void World::pause_host(Host& host, Duration time) {
  if (!host.up || host.paused) return;
  log("{} is paused for {} ms", host.name, to_ms(time));
  host.paused = true;
  host.unprotected_until = std::max(host.unprotected_until, now_ + time + 1s);
  bus_.pause(host.id);
  after(std::min(time, arbiter_hold), [this] { bus_.end_hold(); });
  network_changed();
  after(time, [this, &host, time, boot = host.boot] {
    if (host.boot != boot) return;
    log("{} resumes", host.name);
    host.paused = false;
    if (host.process) host.process->resumed_at = now_;
    // The others may have gone on without this host, so its quorum is new even if it never saw it go.
    if (time >= failure_grace) host.evidence.quorate_since.reset();
    if (auto* client = witness_client(host)) client->on_pause(time, now_);
    bus_.resume(host.id, time > arbiter_hold);
    network_changed();
    for (auto& event : std::exchange(host.backlog, {})) event();
  });
}

void World::hang_host(Host& host) {
  if (!host.up || host.paused) return;
  pause_host(host, 24h);
  host.is_hung = true;
}

void World::start_membership(Host& host) {
  if (!host.up || host.paused || !host.in_node_list || host.stays_stopped || bus_.at(host.id).up) return;
  start_witness(host);
  bus_.start(host.id);
  start_watchdog(host);
  if (host.process) connect_to_membership(host);
  network_changed();
}

void World::kill_membership(Host& host) {
  if (!host.in_node_list || host.paused || !bus_.at(host.id).up) return;
  log("{}: relevo-membershipd ends", host.name);
  bus_.kill(host.id);
  report_contact(host);
  host.watchdog.daemon.reset();
  after(arbiter_hold, [this] { bus_.end_hold(); });
  network_changed();
  on_process(host, 0s, [this, &host] { feed(host, controller::MembershipLost{verbatim("killed")}); });
}

void World::stop_membership(Host& host) {
  if (const auto& daemon = host.watchdog.daemon; daemon && daemon->core.holds_nothing()) host.watchdog.armed.reset();
  kill_membership(host);
  if (!host.is_renewing) host.witness.hold_expires = std::min(host.witness.hold_expires, now_ + 10s);
  if (!std::exchange(host.is_renewing, false)) bus_.end_tenure(host.id);
}

void World::start_process(Host& host) {
  if (!host.up || host.paused || !host.in_node_list || host.broken || host.stays_stopped || host.process) return;
  log("{}: relevo-resmgrd starts", host.name);
  host.process = std::make_unique<Process>(executor::CoreOptions{host.name, std::to_string(host.id.value), {}});
  ++host.generation;
  start_keeper(host);
  host.evidence.just_added = host.has_exited_after_fence = false;
  controller::Started started;
  if (const auto& stored = host.disk.stored; !stored.cib.empty()) {
    auto parsed = cib::Document::parse(stored.cib);
    if (!parsed) return violation(Check::controller_bug, "cannot read the stored CIB: " + parsed.error().message);
    started.cib = std::move(*parsed);
    started.lineage = stored.lineage;
    started.trail = stored.trail;
    started.proven = stored.proven;
    started.unranked_epochs = stored.unranked_epochs;
    started.device_trust = stored.device_trust;
    started.absent_copies = stored.absent_copies;
  }
  started.instance = rng_.next();
  if (host.has_crash_loop) {
    const auto version = started.cib.version();
    started.crash_loop = controller::CrashLoop{{version.admin_epoch, version.epoch, 0}, verbatim("three crashes")};
  }
  take_over(host, started);
  started.boot_id = std::to_string(host.boot);
  feed(host, std::move(started));
  if (!host.has_carrier) feed(host, controller::ClusterCarrier{false});
  if (planted(PlantedBug::no_grace)) feed(host, FailureGrace{0s, 0s, false});
  if (bus_.at(host.id).up) connect_to_membership(host);
}

/// Does what the real daemon does with the files and the agents of its predecessor.
void World::take_over(Host& host, controller::Started& started) {
  while (!host.agents.empty()) kill_agent(host, host.agents.begin()->first, false);
  started.goes_on = host.restart_state.has_value();
  if (!started.goes_on) host.restart_state.emplace();
  started.previous = *host.restart_state;
  started.lone_record = host.lone_record;
  if (auto kept = std::exchange(host.kept_attributes, {}); kept && !started.previous.attributes)
    started.previous.attributes = std::move(kept);
  // Only the agent can restore a promotion score that could not be stored.
  if (host.lost_attributes) host.services[database].score_missing = true;
  if (host.lost_remembered) {
    host.remembered.clear();
    host.may_run_anything = true;
  }
  started.may_run_anything = host.may_run_anything;
  started.remembered = host.remembered;
  started.is_first_of_boot = !std::exchange(host.has_had_process, true);
  const auto& unsettled = started.previous.unsettled;
  if (started.remembered.empty() && unsettled.empty()) return;
  started.node_name = host.name;
  executor::Restore restore;
  for (const auto& active : started.remembered)
    if (std::ranges::find(unsettled, active.resource, &executor::Operation::resource) != unsettled.end())
      restore.actives.push_back(active);
  feed_executor(host, restore);
}

void World::kill_process(Host& host) {
  if (!host.process || host.paused) return;
  log("{}: relevo-resmgrd ends", host.name);
  if (host.process->guard_socket) host.process->guard_socket->disconnect();
  host.process.reset();
  // The fence history is not stored, and a target does not know of its fence. Once the processes on all other nodes
  // have ended, it has to be fenced again.
  for (auto* target : nodes_)
    if (std::ranges::none_of(nodes_, [target](const Host* node) { return node != target && node->process; }))
      target->evidence.fenced_at_fault.reset();
  for (auto* target : nodes_)
    if (target != &host) target->evidence.may_have_lost_job = true;
  bus_.set_client_paused(host.id, false);
  ++host.generation;
  for (const auto& [id, run] : host.agents) {
    if (run.recurring || run.target) continue;
    failure_injected_ = true;
    count("operations that outlived their daemon");
  }
  // The agent of a virtual IP needs only milliseconds, so it does not outlive the daemon by any time that matters.
  while (!scenario_.has_fencing() && !host.agents.empty()) kill_agent(host, host.agents.begin()->first, false);
  if (bus_.at(host.id).up) bus_.disconnect(host.id);
}

void World::pause_process(Host& host, Duration time) {
  if (!host.process || host.process->paused) return;
  log("{}: relevo-resmgrd is paused for {} ms", host.name, to_ms(time));
  host.process->paused = true;
  bus_.set_client_paused(host.id, true);
  after(time, [this, &host, generation = host.generation] {
    if (host.generation != generation) return;
    log("{}: relevo-resmgrd resumes", host.name);
    host.process->paused = false;
    host.process->resumed_at = now_;
    bus_.set_client_paused(host.id, false);
    for (auto& event : std::exchange(host.process->backlog, {})) event();
  });
}

void World::stall_process(Host& host, Duration time) {
  constexpr Duration silence_limit = 3s;
  if (!host.process || host.process->paused) return;
  pause_process(host, time);
  run_lease_backup(host, now_);
  on_host(host, silence_limit, [this, &host, generation = host.generation] {
    if (host.generation != generation || !host.process->paused || !bus_.at(host.id).client) return;
    log("{}: relevo-membershipd closes the connection of relevo-resmgrd", host.name);
    bus_.disconnect(host.id);
    on_process(host, 0s, [this, &host] {
      feed(host, controller::MembershipLost{verbatim("this process has stalled")});
      on_process(host, 50ms, [this, &host] {
        if (bus_.at(host.id).up && !bus_.at(host.id).client) connect_to_membership(host);
      });
    });
  });
}

}  // namespace relevo::sim
