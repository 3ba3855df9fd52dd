// The watchdog devices and SBD disks, their faults, and the check that no healthy host is reset.
#include <algorithm>

#include "common/message/codes/watchdog.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

/// A host must survive this long without a source of proof.
constexpr Duration tolerated_outage = 2s;
/// A host needs a source of proof for this long to recover from an outage.
constexpr Duration recovery_time = 1s;

}  // namespace

void World::arm_device(Host& host, const watchdog::Arming& arming) {
  if (host.watchdog.is_busy) return feed_watchdog(host, watchdog::ArmFailed{verbatim("Device or resource busy")});
  const auto shortest = scenario_.shortest_watchdog_timeout;
  const watchdog::Granted granted{std::max(arming.wanted, shortest), std::max(arming.wanted - 1s, shortest)};
  host.watchdog.armed = watchdog::Armed{arming, granted, "simulated", watchdog::Grade::hardware};
  host.watchdog.expiry = now_ + host.watchdog.real(granted.timeout);
  watch_expiry(host);
  feed_watchdog(host, *host.watchdog.armed);
}

void World::feed_device(Host& host, std::chrono::seconds timeout) {
  if (const auto stall = std::exchange(host.watchdog.stall_next_feed, {})) {
    pause_host(host, *stall);
    host.backlog.emplace_back([this, &host, timeout] { feed_device(host, timeout); });
    return;
  }
  host.watchdog.expiry = now_ + host.watchdog.real(planted(PlantedBug::early_watchdog) ? 1s : timeout);
  watch_expiry(host);
  feed_watchdog(host, watchdog::Fed{});
}

/// The device keeps running while its host is paused.
void World::watch_expiry(Host& host) {
  auto& own = host.watchdog;
  if (!set_earlier(own.expiry_timer, own.expiry)) return;
  after(own.expiry - now_, [this, &host, &own] {
    if (own.expiry_timer != now_) return;
    own.expiry_timer.reset();
    if (!own.armed) return;
    if (own.expiry > now_) return watch_expiry(host);
    reset_host(host, false);
  });
}

void World::reset_host(Host& host, bool stays_off) {
  if (planted(PlantedBug::device_does_nothing)) return;
  log("{} is reset by its watchdog", host.name);
  count("watchdog resets");
  check_reset(host);
  const bool is_recorded = scenario_.administrator && host.watchdog.daemon && !host.paused;
  set_switch(host, host.switched_on, false);
  if (is_recorded) host.watchdog.self_resets.push_back(now_);
  host.watchdog.has_unreported_reset = is_recorded;
  if (!stays_off) set_switch(host, host.switched_on, true);
}

void World::run_disk_job(Host& host, const watchdog::DiskJob& job) {
  const auto disk = std::stoul(job.path);
  const bool hangs = host.watchdog.paths.at(disk) == DiskPath::hung;
  on_watchdog(host, hangs ? 200ms : between(200us, 20ms), [this, &host, job, disk] {
    const auto path = host.watchdog.paths.at(disk);
    if (path == DiskPath::hung) return run_disk_job(host, job);
    if (path == DiskPath::failed)
      return feed_watchdog(host, watchdog::DiskDone{.id = job.id, .error = verbatim("Input/output error")});
    auto& mailbox = host.watchdog.mailboxes.at(disk);
    if (job.kind == watchdog::DiskJob::Kind::clear && mailbox.type == job.message) mailbox = {};
    if (job.kind == watchdog::DiskJob::Kind::write && !sbd::is_fence_request(mailbox.type))
      hosts_.at(job.target).watchdog.mailboxes.at(disk) = {job.message, host.name};
    feed_watchdog(host, watchdog::DiskDone{.id = job.id, .mailbox = mailbox});
  });
}

void World::break_sbd_disk(Host& host) {
  const auto disk = rng_.below(scenario_.sbd_disks);
  const auto fault = rng_.chance(1, 2) ? DiskPath::failed : DiskPath::hung;
  const auto set_paths = [this, disk, affected = rng_.chance(1, 2) ? nodes_ : std::vector{&host}](DiskPath state) {
    for (auto* node : affected) node->watchdog.paths.at(disk) = state;
    bus_.note_change();
  };
  set_paths(fault);
  in_episode(outage_time(), [set_paths] { set_paths(DiskPath::working); });
}

bool World::set_watchdogs_paused(bool paused) {
  if (std::exchange(watchdogs_paused_, paused) == paused) return false;
  for (auto* host : nodes_) on_watchdog(*host, between(0ms, 20ms), [this, host] { configure_watchdog(*host); });
  return true;
}

void World::repair_watchdogs() {
  if (!scenario_.has_watchdog()) return;
  set_watchdogs_paused(false);
  for (auto* host : nodes_) {
    host->watchdog.paths = {};
    host->watchdog.is_busy = false;
    host->watchdog.stall_next_feed.reset();
  }
  bus_.note_change();
}

void World::clear_reported_slots(Host& host) {
  // A manual clear could overwrite a new request, so the administrator waits until no node is being fenced.
  const auto may_be_fencing = [](const Host* node) {
    return !node->watchdog.daemon || !node->watchdog.daemon->fences.empty();
  };
  if (std::ranges::any_of(nodes_, may_be_fencing)) return;
  // A node that holds nothing must clear its slot without help.
  const auto runs_resources = !host.services.empty();
  const auto reports_request = [&](const watchdog::NodeState& node) {
    return node.node == host.id && node.problem.is(msg::watchdog::slot_not_clear);
  };
  if (!runs_resources || std::ranges::none_of(host.watchdog.daemon->core.state().nodes, reports_request)) return;
  log("the administrator clears the SBD slots of {}", host.name);
  count("SBD slots cleared by the administrator");
  std::ranges::fill(host.watchdog.mailboxes, sbd::Mailbox{});
}

std::string World::watchdog_obstacle(const Host& host) const {
  if (!scenario_.has_watchdog()) return {};
  const auto& own = host.watchdog;
  if (!own.daemon || !own.armed) return "the watchdog of " + host.name + " is not armed";
  if (!own.daemon->fences.empty()) return host.name + " is fencing a node";
  if (std::ranges::any_of(own.mailboxes, sbd::is_fence_request, &sbd::Mailbox::type))
    return "a disk has a fence request for " + host.name;
  const auto is_covered = [](const watchdog::NodeState& node) { return node.fence_wait.has_value(); };
  return std::ranges::all_of(own.daemon->core.state().nodes, is_covered) ? "" : host.name + " cannot fence every node";
}

bool World::can_get_proof(const Host& host) {
  const auto answers = [&](const Host* node) {
    return node->watchdog.daemon && !node->paused && node->side == host.side;
  };
  if (!answers(&host)) return false;
  const auto broken =
      std::ranges::count_if(host.watchdog.paths, [](DiskPath path) { return path != DiskPath::working; });
  const bool has_disks =
      scenario_.sbd_disks > 0 && static_cast<std::size_t>(broken) < sbd::required_devices(scenario_.sbd_disks);
  return has_disks || arbiter_vouches_for(host) || 2 * std::ranges::count_if(nodes_, answers) > std::ssize(nodes_);
}

void World::observe_watchdogs() {
  for (auto* host : nodes_) {
    auto& own = host->watchdog;
    const bool has_source = can_get_proof(*host);
    if (has_source && !own.can_get_proof) own.outage_ended = now_;
    if (!has_source && own.can_get_proof && now_ > own.outage_ended + recovery_time) own.outage_began = now_;
    own.can_get_proof = has_source;
    update_watchdog_membership(*host);
  }
}

/// A reset needs a fence, which check_fence_call() has judged, or a long time without any source of proof.
void World::check_reset(const Host& host) {
  const auto& own = host.watchdog;
  const auto ended = own.can_get_proof ? own.outage_ended : now_;
  const bool lacked_proof = now_ <= ended + recovery_time && ended - own.outage_began > tolerated_outage;
  if (harmless_fault_.empty() && planned_work_.empty() && (own.fence_ordered || lacked_proof)) return;
  count("resets of healthy nodes");
  violation(Check::healthy_node_reset, fmt::format("{} was reset {} ms after an outage of {} ms", host.name,
                                                   to_ms(now_ - ended), to_ms(ended - own.outage_began)));
}

}  // namespace relevo::sim
