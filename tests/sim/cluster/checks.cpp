// Checks of resources and of the replicated CIB. The checks of fencing are in fence_checks.cpp.
#include <algorithm>
#include <tuple>
#include <utility>

#include "common/message/codes/event.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "tests/plan_check/plan_check.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

std::size_t occurrences(const std::string& text, std::string_view part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

std::uint64_t counter_in(const std::string& cib, std::string_view writer) {
  const auto key = fmt::format("name=\"sim-{}\" value=\"", writer);
  const auto found = cib.find(key);
  std::uint64_t value = 0;
  for (auto i = found + key.size(); found != std::string::npos && cib[i] != '"'; ++i)
    value = value * 10 + static_cast<std::uint64_t>(cib[i] - '0');
  return value;
}

}  // namespace

std::uint64_t value_in(const std::string& cib, NodeId id) { return counter_in(cib, fmt::format("{}", id)); }

/// Runs whenever a copy becomes active or primary, so no overlap is too short to be found.
///
/// With fencing there is no exception. A copy on a node without access to the shared storage can do no harm and does
/// not count. Without fencing, both halves of a two-node cluster may act, a paused node cannot be stopped, and an
/// isolated node cannot learn that a resource is managed again.
void World::check_limits(const std::string& resource) {
  if (!scenario_.has_fencing() && nodes_.size() == 2 && !scenario_.arbiter) return;
  std::size_t active = 0, primary = 0;
  std::string active_on, primary_on;
  for (auto* host : nodes_) {
    expire_leases(*host);
    const auto found = host->services.find(resource);
    if (found == host->services.end() || !has_storage_access(*host)) continue;
    const bool is_excused = host->unmanaged.contains(resource) && !counts_unmanaged_addresses_;
    if (!scenario_.has_fencing() && (now_ < host->unprotected_until || is_excused)) continue;
    if (found->second.active) ++active, active_on += " " + host->name;
    if (found->second.primary) ++primary, primary_on += " " + host->name;
  }
  const auto limit = resource != database ? 1 : scenario_.clone_max > 0 ? scenario_.clone_max : nodes_.size();
  if (active > limit) violation(Check::active_twice, fmt::format("{} is active on{}", resource, active_on));
  if (primary > 1) violation(Check::two_primaries, fmt::format("{} is primary on{}", resource, primary_on));
}

/// Runs at the beginning of each start, stop, promote and demote.
void World::check_operation(Host& host, const AgentRun& run) {
  if (run.action == "stop" || run.action == "demote") {
    if (!harmless_fault_.empty() && host.services[run.resource].active)
      violation(Check::needless_stop,
                fmt::format("{} caused a {} of {} on {}", harmless_fault_, run.action, run.resource, host.name));
    return;
  }
  // A node that lost its key while it was up may not know that yet.
  if (!has_storage_access(host) && !host.key_removed_since_boot)
    violation(Check::start_before_unfencing,
              fmt::format("{} of {} begins on {}, which has not been unfenced", run.action, run.resource, host.name));
  check_no_fence_in_progress(host, run);
}

void World::check_note(const Host& host, const Note& note) {
  if (note.message.is(msg::event::status_differs))
    violation(Check::states_differ, host.name + ": " + note.message.text());
  if (note.message.is(msg::event::operation_refused_active))
    violation(Check::controller_bug, host.name + ": " + note.message.text());
  if (note.message.is(msg::event::fence_cancelled_node_returned)) host.process->fence_canceled_at = now_;
  // A migration that overlaps the fence of its target makes a second fence necessary.
  for (auto* target : nodes_)
    if (note.message.is(msg::event::fenced_during_migration) &&
        note.message == msg::event::fenced_during_migration(target->name)) {
      target->evidence.fenced_at_fault.reset();
      count("notices of a fence during a migration");
    }
  if (!note.message.is(msg::self_fencing::standby_after_resets)) return;
  count("nodes that put themselves in standby");
  // The other nodes fence a node that is faulty by itself. They cannot fence it after a fault that they share.
  if (host.evidence.fence_attempts < 3) violation(Check::needless_standby, note.message.text());
}

/// Runs after each step of a controller.
void World::check_caches(Host& host, const controller::Output& output) {
  auto& controller = host.process->controller;
  // Only a health check fills the cache of primitives.
  if (output.persist) std::ignore = controller.health({model::HealthCheck::Kind::started, "r1"}, now_, wall());
  if (const auto cache = controller.find_stale_cache(wall()); !cache.empty())
    violation(Check::stale_cache, fmt::format("{} on {}", cache, host.name));
}

/// Runs after each sync.
void World::check_dc(const Host& host) {
  if (!host.has_crash_loop || !host.process->controller.is_leader()) return;
  const auto cib = host.process->controller.snapshot().cib;
  const auto crashing = std::ranges::count_if(nodes_, [](const Host* node) { return node->has_crash_loop; });
  const bool is_in_safe_mode = cib.find(cib::safe_mode_notice) != std::string::npos;
  if (is_in_safe_mode && std::cmp_greater(occurrences(cib, R"(crmd="online")"), crashing))
    violation(Check::dc_in_safe_mode, host.name + " is the DC, although a healthy node is in sync");
}

/// Runs when the DC sends a message. The controller does not expose its plan, so the check plans the same CIB again.
void World::check_plan(Host& host) {
  auto& process = *host.process;
  const auto version = process.controller.version();
  if (std::exchange(process.checked_version, version) == version) return;
  // Checking every plan would double the time of a long run.
  if (scenario_.duration >= 1h && version.num_updates % 16 != 0) return;
  const auto document = cib::Document::parse(process.controller.snapshot().cib);
  if (!document) return violation(Check::controller_bug, "cannot read the CIB: " + document.error().message);
  const auto plan = scheduler::plan(*document, wall());
  if (!plan) return violation(Check::controller_bug, "cannot plan: " + plan.error().message);
  count("checked plans");
  const auto violations = plan_check::check(*document, *plan);
  if (violations.empty()) return;
  log("the CIB of the unsafe plan:\n{}", document->text());
  violation(Check::unsafe_plan, violations.front().rule + ": " + violations.front().text);
}

/// Every node must have the same state after the same message.
void World::check_digest(const Host& host, const Handed& message) {
  if (!host.process || !host.process->controller.is_synced()) return;
  // A difference persists, and comparing after every message would take most of a run's time.
  if (scenario_.duration > 0s && message.place % 32 != 0) return;
  const auto digest = host.process->controller.digest();
  const auto [known, is_first] = digests_.try_emplace({message.ring, message.place, message.parting}, digest);
  if (!is_first && known->second != digest)
    violation(Check::states_differ, fmt::format("{} differs from another node after message {} of ring {}", host.name,
                                                message.place, to_string(message.ring)));
}

/// A node that joins a partition with quorum must have every acknowledged change.
void World::check_changes_after_sync(const Host& host) {
  // Half of the nodes may have to continue with an old copy. check_changes_kept() covers them.
  if (nodes_.size() == 2 || scenario_.arbiter) return;
  // A process that has just resumed can complete a synchronization that the others completed during its pause. The
  // later changes are still in its queue.
  if (now_ - host.process->resumed_at < 10ms) return;
  const auto snapshot = host.process->controller.snapshot();
  if (snapshot.quorate && snapshot.cib.find("have-quorum=\"1\"") != std::string::npos) check_changes_kept(snapshot.cib);
}

/// Without fencing both halves may accept changes, and the losing half's must then be in a cib.xml.apart-* file.
/// With fencing or a witness, every acknowledged change must be in the CIB.
void World::check_changes_kept(const std::string& cib) {
  for (auto& [id, client] : hosts_) {
    const auto value = value_in(cib, id);
    if (value >= client.acknowledged_value) continue;
    const auto holds_change = [&, node = id, wanted = client.acknowledged_value](const std::string& file) {
      const auto is_newer = [&](const auto& other) { return value_in(cib, other.first) > value_in(file, other.first); };
      // The other half's change can also be the one with which recover() tests the cluster.
      const bool has_diverged = std::ranges::any_of(hosts_, is_newer) || counter_in(cib, "test") > counter_in(file, "test");
      return value_in(file, node) >= wanted && has_diverged;
    };
    const auto has_file = [&](const Host* host) { return std::ranges::any_of(host->disk.saved_aside, holds_change); };
    const bool halves_may_act = !scenario_.has_fencing() && !scenario_.witness && (nodes_.size() == 2 || scenario_.arbiter);
    if (!may_discard_changes_ && (!halves_may_act || std::ranges::none_of(nodes_, has_file)))
      violation(Check::lost_change, fmt::format("change {} of {} was acknowledged, but the CIB has only change {}",
                                                client.acknowledged_value, client.name, value));
    client.acknowledged_value = value;  // report each loss once
  }
}

/// Runs on a settled cluster, in which the administrator has cleaned up all failures that really happened.
void World::check_no_false_failure() {
  const auto cib = nodes_.front()->process->controller.snapshot().cib;
  const auto found = cib.find("name=\"fail-count-");
  if (found == std::string::npos) return;
  violation(Check::false_failure,
            "no operation failed, but the status has " + cib.substr(found, cib.find('/', found) - found));
  failure_injected_ = true;  // report it once
}

/// A change may wait for a running fence, and for ten seconds after it. The first fence may follow a canceled one.
void World::check_answer_time(Host& host, std::uint64_t id, Duration limit, int fences) {
  static constexpr Duration time_after_fence = 10s, tolerance = 2s;
  on_process(host, limit + tolerance, [this, &host, id, fences] {
    if (!host.process->clients.contains(id)) return;
    if (now_ < host.process->resumed_at + 1min) return check_answer_time(host, id, 1min, fences);
    const auto history = host.process->controller.snapshot().fences;
    const auto running = std::ranges::find(history, model::FenceState::pending, &model::Fence::state);
    const auto is_recent = [&](const model::Fence& fence) {
      return fence.at.seconds + (time_after_fence + tolerance) / 1s >= wall().seconds;
    };
    auto& awaited = host.process->awaited_fences[id];
    const bool is_same = running != history.end() && running->number == awaited;
    const bool may_wait = running != history.end()
                              ? is_same || fences > 0
                              : (awaited != 0 || fences > 0) && std::ranges::any_of(history, is_recent);
    // This allowance ends at a fixed time, and a request gets it once.
    const auto canceled_at = host.process->fence_canceled_at;
    if (!may_wait && fences > 0 && canceled_at && now_ < *canceled_at + time_after_fence + tolerance &&
        host.process->waited_after_cancel.insert(id).second)
      return check_answer_time(host, id, std::max<Duration>(*canceled_at + time_after_fence - now_, 0s), fences);
    if (!may_wait)
      return violation(Check::late_answer, fmt::format("request {} on {} has no answer at its limit", id, host.name));
    const bool is_new = running != history.end() && !is_same;
    if (is_new) awaited = running->number;
    check_answer_time(host, id, time_after_fence, is_new ? fences - 1 : fences);
  });
}

std::string World::cluster_obstacle() {
  for (const auto* host : nodes_) {
    if (!host->process) return "relevo-resmgrd is not running on " + host->name;
    if (host->paused || host->process->paused) return host->name + " is paused";
    if (!host->process->controller.is_synced()) return host->name + " is not in sync";
    if (bus_.at(host->id).group.size() != nodes_.size()) return host->name + " does not see all nodes";
    if (auto obstacle = watchdog_obstacle(*host); !obstacle.empty()) return obstacle;
    if (host->process->fence_requests > 0) return "a fence request on " + host->name + " has no answer";
    if (host->process->change_pending) return "a change on " + host->name + " has no answer";
    for (const auto& [id, run] : host->agents)
      if (!run.recurring) return fmt::format("{} of {} is running on {}", run.action, run.resource, host->name);
  }
  if (!bus_.is_quiet()) return "the nodes are still exchanging messages";
  const auto snapshot = nodes_.front()->process->controller.snapshot();
  for (const auto& fence : snapshot.fences)
    if (fence.state == model::FenceState::pending) return "a fence of " + fence.target + " is pending";
  return snapshot.idle ? "" : "the cluster is not idle";
}

std::string World::placement_obstacle() {
  std::size_t available = 0;
  for (auto* host : nodes_) {
    expire_leases(*host);
    if (!host->broken) ++available;
  }
  const auto copies = [this](const std::string& resource, bool Service::* state) {
    return static_cast<std::size_t>(std::ranges::count_if(
        nodes_, [&](Host* host) { return host->services[resource].*state && has_storage_access(*host); }));
  };
  for (int i = 0; i < resource_count; ++i)
    if (const auto running = copies(fmt::format("r{}", i), &Service::running); running != 1)
      return fmt::format("r{} is running on {} nodes", i, running);
  if (!scenario_.has_fencing()) return {};
  if (const auto running = copies(guest, &Service::running); scenario_.has_guest() && running != 1)
    return fmt::format("{} is running on {} nodes", guest, running);
  const auto wanted = scenario_.clone_max > 0 ? std::min(scenario_.clone_max, available) : available;
  if (const auto running = copies(database, &Service::running); running != wanted)
    return fmt::format("{} has {} instances instead of {}", database, running, wanted);
  if (const auto promoted = copies(database, &Service::promoted); promoted != 1)
    return fmt::format("{} has {} primaries", database, promoted);
  return {};
}

/// Requires that cluster_obstacle() has found nothing.
std::string World::unsettled_reason() {
  if (auto obstacle = placement_obstacle(); !obstacle.empty()) return obstacle;
  for (const auto* host : nodes_)
    if (auto obstacle = witness_obstacle(*host); !obstacle.empty()) return obstacle;
  const auto digest = nodes_.front()->process->controller.digest();
  for (const auto* host : nodes_)
    if (host->process->controller.digest() != digest) return "the state of " + host->name + " differs";
  return {};
}

}  // namespace relevo::sim
