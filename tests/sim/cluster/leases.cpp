// The shells around lease::Keeper and lease::Guard. Only the resources of a cluster without fencing are virtual IPs.
#include <algorithm>

#include "resmgr/model/ocf.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

/// The socket from one resource manager to its guards. Closing it leaves the guard running.
class World::GuardSocket final : public lease::GuardProcess {
 public:
  GuardSocket(World& world, Host& host) : world_(world), host_(host) {}

  bool start(const std::string& first_message) override {
    for (const auto& earlier : host_.guards) earlier->has_successor = true;
    guard_ = host_.guards.emplace_back(std::make_shared<GuardRun>(*host_.kernel));
    ready_at_ = world_.now_ + 3ms;
    return send(first_message);
  }
  Greeting read_greeting() override {
    return world_.now_ >= ready_at_ ? Greeting::ready_with_extensions : Greeting::none_yet;
  }
  bool send(const std::string& message) override {
    guard_->inbox.push_back(message);
    world_.wake_guard(host_, guard_, std::max(ready_at_, world_.now_));
    return true;
  }
  void disconnect() override {
    if (!guard_) return;
    guard_->is_closed = true;
    world_.wake_guard(host_, std::exchange(guard_, {}), std::max(ready_at_, world_.now_));
  }

 private:
  World& world_;
  Host& host_;
  std::shared_ptr<GuardRun> guard_;
  Instant ready_at_;
};

void World::boot_kernel(Host& host) {
  host.guards.clear();
  if (scenario_.has_fencing()) return;
  host.kernel = std::make_unique<Kernel>(now_);
  host.kernel->on_added = [this, &host](const std::string& resource) {
    auto& service = host.services[resource];
    service.active = service.running = true;
    check_limits(resource);
  };
  host.kernel->on_removed = [this, &host](const std::string& resource, Kernel::Cause cause) {
    log("  {}: the address of {} disappears", host.name, resource);
    host.services[resource] = {};
    // A monitor can find the address missing. The controller expects that only if it has asked for the removal.
    if (cause != Kernel::Cause::stop && !is_dropping_addresses_) failure_injected_ = true;
    on_process(host, 0s, [this, &host] {
      host.process->keeper->on_removals();
      drive_keeper(host);
    });
  };
}

void World::start_keeper(Host& host) {
  if (!host.kernel) return;
  auto& process = *host.process;
  (void)host.kernel->read_removals();
  process.guard_socket = std::make_unique<GuardSocket>(*this, host);
  process.keeper.emplace(*host.kernel, process.guard_socket.get(), lease::KeeperOptions{});
}

void World::update_leases(Host& host, const controller::Output& output) {
  auto& process = *host.process;
  if (!process.keeper) return;
  auto& keeper = *process.keeper;
  keeper.set_contact(process.quorum ? contact_of(*process.quorum) : ClusterContact::quorate);
  for (const auto& [resource, operation] : output.remember) keeper.set_active(resource, operation.has_value());
  if (output.cut_off_rule) keeper.set_cut_off_rule({*output.cut_off_rule, "membership.sock"});
  is_dropping_addresses_ = true;
  if (output.drop_addresses) keeper.drop_addresses();
  is_dropping_addresses_ = false;
  for (const auto& command : output.commands)
    if (const auto* call = std::get_if<controller::Execute>(&command); call && call->operation.task == "start")
      keeper.expect_address();
  if (output.unmanaged) keeper.set_unmanaged(*output.unmanaged);
  keeper.set_extension(output.lease_extension);
  keeper.allow(output.may_renew_leases);
  drive_keeper(host);
}

void World::drive_keeper(Host& host) {
  auto& process = *host.process;
  const auto findings = process.keeper->take_findings();
  for (const auto& note : findings.notes) log("  {}: {}", host.name, note.message);
  for (const auto& lost : findings.lost)
    on_process(host, 0s, [this, &host, lost] {
      feed_executor(host, executor::Observe{lost.first, model::ocf_not_running, lost.second});
    });
  const auto due = process.keeper->next_deadline();
  if (!due || !set_earlier(process.keeper_timer, *due)) return;
  on_process(host, std::max(*due, now_) - now_, [this, &host, due] {
    if (host.process->keeper_timer != due) return;
    host.process->keeper_timer.reset();
    if (host.process->keeper->next_deadline() <= now_) host.process->keeper->on_deadline();
    drive_keeper(host);
  });
}

void World::run_lease_backup(Host& host, Instant step_start) {
  on_host(host, 400ms, [this, &host, step_start, generation = host.generation] {
    if (host.generation != generation || !host.process->paused || host.process->resumed_at > step_start) return;
    auto& process = *host.process;
    const auto& daemon = bus_.at(host.id);
    if (!process.keeper || !process.keeper->needs_backup() || !process.quorum) return;
    if (daemon.up && daemon.quorum.ring == process.quorum->ring && daemon.quorum.quorate == process.quorum->quorate)
      process.keeper->renew_during_step(step_start + process.controller.earliest_takeover());
    run_lease_backup(host, step_start);
  });
}

void World::wake_guard(Host& host, const std::shared_ptr<GuardRun>& guard, Instant time) {
  if (!set_earlier(guard->timer, time)) return;
  on_host(host, std::max(time, now_) - now_, [this, &host, guard, time] {
    if (guard->timer != time) return;
    guard->timer.reset();
    auto& core = guard->core;
    for (const auto& message : std::exchange(guard->inbox, {})) core.on_message(message);
    if (guard->is_closed) core.on_disconnected();
    if (guard->is_closed && guard->has_successor) core.on_successor();
    guard->reports.push_back(contact(host));
    for (const auto report : std::exchange(guard->reports, {}))
      if (!planted(PlantedBug::guard_hears_nothing)) core.on_contact(report);
    const auto next = core.advance();
    if (next.exits)
      std::erase(host.guards, guard);
    else if (next.deadline)
      wake_guard(host, guard, *next.deadline);
  });
}

ClusterContact World::contact(const Host& host) {
  const auto& daemon = bus_.at(host.id);
  return daemon.up ? contact_of(daemon.quorum) : ClusterContact::without_daemon;
}

void World::report_contact(Host& host) {
  for (const auto& guard : host.guards) {
    guard->reports.push_back(contact(host));
    wake_guard(host, guard, now_);
  }
}

void World::remove_address_as_manager(Host& host) {
  if (host.kernel && !host.paused)
    host.kernel->take_away(fmt::format("r{}", rng_.below(resource_count)), Kernel::Cause::manager);
}

}  // namespace relevo::sim
