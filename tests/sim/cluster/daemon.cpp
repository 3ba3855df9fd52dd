// What relevo-resmgrd does around its cores: it feeds the controller and the executor, and performs their output.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"
#include "tests/support/active_changes.hpp"

namespace relevo::sim {
namespace {

constexpr controller::ConnectionId client_connection{1};
/// docs/guide/two-nodes.md documents this limit.
constexpr Duration command_limit = 30s + failure_grace;

}  // namespace

void World::feed(Host& host, controller::Input input) {
  if (!host.process || failed()) return;
  auto& process = *host.process;
  const bool is_tick = std::holds_alternative<controller::Tick>(input);
  const bool is_sign_of_life = std::holds_alternative<SignOfLife>(input);
  if (const auto* view = std::get_if<QuorumView>(&input)) process.quorum = *view;
  if (std::holds_alternative<controller::MembershipLost>(input)) process.quorum.reset();
  auto output = process.controller.step(std::move(input), now_, wall());
  if (!output.multicasts.empty() && process.controller.is_leader()) check_plan(host);
  if (output.planned) check_explanations(host, *output.planned);
  // Most steps of a long run are ticks of an idle cluster. A stale cache stays stale, so a sample of those finds it.
  const bool is_idle = !output.persist && output.multicasts.empty() && output.commands.empty();
  const bool is_sampled = is_idle && (is_sign_of_life || (is_tick && scenario_.duration >= 1h));
  if (!is_sampled || ++process.idle_ticks % 16 == 0) check_caches(host, output);
  perform(host, output);
  const bool synced = process.controller.is_synced();
  if (synced && !process.was_synced) {
    check_changes_after_sync(host);
    check_dc(host);
  }
  process.was_synced = synced;
  set_controller_timer(host);
}

void World::set_controller_timer(Host& host) {
  auto& process = *host.process;
  const auto due = process.controller.next_deadline();
  if (!due) return;
  process.immediate_deadlines = *due <= now_ ? process.immediate_deadlines + 1 : 0;
  if (process.immediate_deadlines > 100)
    return violation(Check::controller_bug, fmt::format("the controller of {} is in a busy loop", host.name));
  const auto when = std::max(*due, now_ + 100us);
  if (!set_earlier(process.controller_timer, when)) return;
  on_process(host, when - now_, [this, &host, when] {
    if (host.process->controller_timer != when) return;
    host.process->controller_timer.reset();
    feed(host, controller::Tick{});
  });
}

void World::perform(Host& host, controller::Output& output) {
  auto& process = *host.process;
  update_leases(host, output);
  for (const auto& note : output.notes) {
    log("  {}: {}", host.name, note.message);
    check_note(host, note);
  }
  if (output.persist) store(host, std::move(*output.persist));
  save_for_restart(host, output);
  for (const auto& resource : output.awaited_records)
    on_disk(host, 2ms, &World::on_process,
            [this, &host, resource] { feed(host, controller::ResourceRecorded{resource}); });
  if (output.unmanaged) set_unmanaged(host, std::move(*output.unmanaged));
  if (output.handled_self_reset) host.watchdog.has_unreported_reset = false;
  if (output.left_safe_mode)
    on_process(host, 100ms, [this, &host] {
      if (host.has_crash_loop) restart_process(host, 50ms);
    });
  watch_nodes(host, output.watched_nodes);
  send_to_membership(host, output);
  for (auto& command : output.commands) {
    if (const auto* call = std::get_if<controller::Execute>(&command)) record_fence_order(call->operation);
    if (auto* execute = std::get_if<controller::Execute>(&command))
      feed_executor(host, executor::Execute{std::move(execute->operation), execute->urgent});
    else if (const auto* cancel = std::get_if<controller::CancelRecurring>(&command))
      feed_executor(host, executor::Cancel{cancel->resource, cancel->task, cancel->interval});
    else if (const auto* calls = std::get_if<controller::CancelFenceCalls>(&command))
      feed_executor(host, executor::CancelFenceCalls{calls->transition_key, calls->kill_running});
    else if (const auto* migration = std::get_if<controller::AbortMigration>(&command))
      feed_executor(host, executor::AbortMigration{migration->resource});
  }
  if (planted(PlantedBug::refusals_dropped))
    std::erase_if(output.replies, [](const auto& reply) { return std::holds_alternative<Error>(reply.answer); });
  for (const auto& reply : output.replies)
    if (const auto client = process.clients.extract(reply.id)) client.mapped()(reply.answer);
  if (output.was_fenced) host.has_exited_after_fence = true;
  if (output.panic)
    on_process(host, 0s, [this, &host] { crash_kernel(host); });
  else if (output.exit)
    exit_process(host, output.left_running);
}

void World::save_for_restart(Host& host, controller::Output& output) {
  controller::apply_active_changes(host.remembered, output.remember);
  if (!output.remember.empty()) host.lost_remembered = host.disk.run_full;
  if (output.found_all_resources) host.may_run_anything = false;
  if (output.restart_state || output.kept_attributes) host.lost_attributes = host.disk.run_full;
  if (output.lone_record) host.lone_record = host.disk.run_full ? controller::LoneRecord{} : *output.lone_record;
  if (host.disk.run_full) return;
  if (output.restart_state) host.restart_state = std::move(output.restart_state);
  if (output.kept_attributes) host.kept_attributes = std::move(output.kept_attributes);
}

void World::set_unmanaged(Host& host, std::set<std::string> resources) {
  for (const auto& resource : std::exchange(host.unmanaged, std::move(resources))) {
    if (host.unmanaged.contains(resource)) continue;
    // The other nodes may have ended the maintenance first, and without fencing they cannot wait for this node.
    if (!counts_unmanaged_addresses_)
      host.unprotected_until = std::max(host.unprotected_until, now_ + net::default_lease);
  }
}

void World::on_disk(Host& host, Duration delay, void (World::*schedule)(Host&, Duration, Event), const Event& write) {
  (this->*schedule)(host, delay, [=, this, &host] {
    if (host.disk.is_stalled) return on_disk(host, 200ms, schedule, write);
    write();
  });
}

void World::store(Host& host, controller::Persist persist) {
  on_disk(host, between(1ms, 15ms), &World::on_process, [this, &host, persist = std::move(persist)] {
    if (host.disk.full) return feed(host, controller::Stored{persist.ticket, verbatim("No space left on device")});
    if (persist.apart) host.disk.saved_aside.push_back(persist.apart->text);
    if (!planted(PlantedBug::disk_drops_writes)) host.disk.stored = persist;
    feed(host, controller::Stored{persist.ticket, {}});
  });
}

void World::send_to_membership(Host& host, controller::Output& output) {
  const auto& daemon = bus_.at(host.id);
  if (!daemon.up || !daemon.client) return;
  const auto client = *daemon.client;
  send_watchdog_commands(host, output.watchdog_commands);
  if (output.cancel_wait_for_all) on_host(host, 1ms, [this, &host] { bus_.cancel_wait_for_all(host.id); });
  if (output.witness_report)
    on_witness(host, 0s, [this, &host, report = *output.witness_report] {
      witness_client(host)->on_manager(report);
      drive_witness(host);
    });
  if (output.ping)
    on_process(host, between(1ms, 5ms), [this, &host] {
      // The answer shares its socket with the events, so it follows those that are already queued.
      bus_.tell_client(host.id, controller::PingAnswered{});
    });
  if (output.join) bus_.send(host.id, Join{client});
  for (auto& message : output.multicasts)
    bus_.send(host.id,
              groups::GroupMessage{controller::group_name, client, message.guarantee, std::move(message.payload)});
  if (output.leave) bus_.send(host.id, Leave{{client, groups::Reason::leave}});
}

void World::exit_process(Host& host, const std::vector<std::string>& left_running) {
  expire_leases(host);
  if (!host.unmanaged.empty()) host.evidence.left_resources = true;
  for (const auto& [resource, service] : host.services)
    if (service.active && has_storage_access(host) && !host.unmanaged.contains(resource) && !host.may_run_anything &&
        std::ranges::find(left_running, resource) == left_running.end())
      violation(Check::controller_bug,
                fmt::format("{} leaves the cluster without reporting that {} is still active", host.name, resource));
  on_process(host, 100ms, [this, &host] {
    host.restart_state.reset();
    host.stays_stopped = host.process->stops_cluster;
    kill_process(host);
    if (host.stays_stopped) {
      on_host(host, between(10ms, 100ms), [this, &host] {
        if (host.stays_stopped) stop_membership(host);
      });
    } else if (is_recovering_) {
      log("{}: the host is not rebooted during the recovery check", host.name);
    } else if (scenario_.has_fencing() && rng_.chance(1, 2)) {
      crash_host(host);
      in_episode(between(500ms, 4s), [this, &host] { begin_boot(host); });
    } else {
      in_episode(between(500ms, 4s), [this, &host] { start_process(host); });
    }
  });
}

void World::feed_executor(Host& host, const executor::Input& input) {
  auto& process = *host.process;
  auto output = process.executor.step(input, now_, wall());
  for (auto& effect : output.effects) {
    if (const auto* spawn = std::get_if<executor::Spawn>(&effect)) {
      spawn_agent(host, *spawn);
    } else if (const auto* kill = std::get_if<executor::Kill>(&effect)) {
      for (const auto& [id, run] : host.agents)
        if (run.generation == host.generation && run.token == kill->token)
          on_agent(host, id, 0s, [this, &host, id = id] { kill_agent(host, id, false); });
    } else if (auto* result = std::get_if<executor::OperationResult>(&effect)) {
      if (planted(PlantedBug::results_dropped) && result->operation.task == "start") continue;
      log("  {}: {} {} returns {}", host.name, result->operation.task, result->operation.resource, result->rc);
      on_process(host, 0s, [this, &host, result = std::move(*result)]() mutable { feed(host, std::move(result)); });
    }
  }
  const auto due = process.executor.next_deadline();
  if (!due) return;
  const auto when = std::max(*due, now_ + 1us);
  if (!set_earlier(process.executor_timer, when)) return;
  on_process(host, when - now_, [this, &host, when] {
    if (host.process->executor_timer != when) return;
    host.process->executor_timer.reset();
    feed_executor(host, executor::Tick{});
  });
}

void World::request(Host& host, controller::Request request, OnAnswer on_answer) {
  if (!host.process) return;
  const auto id = ++last_id_;
  host.process->clients[id] = on_answer ? std::move(on_answer) : [](const controller::Answer&) {};
  // A stop and a fence take as long as their agents do.
  const auto* fence = std::get_if<controller::FenceRequest>(&request);
  if (fence != nullptr ? fence->order.confirm : !std::holds_alternative<controller::StopRequest>(request))
    check_answer_time(host, id, command_limit, std::holds_alternative<controller::ApplyRequest>(request) ? 2 : 0);
  on_process(host, 0s, [this, &host, id, request = std::move(request)]() mutable {
    feed(host, controller::ClientRequest{client_connection, id, std::move(request)});
  });
}

}  // namespace relevo::sim
