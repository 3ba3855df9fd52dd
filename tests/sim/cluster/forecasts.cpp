// Predict, act, compare: asks the forecast about an event, lets the event happen, and compares the two outcomes.
//
// Each event starts from the result of the previous one, and nodes that go down stay down. A run thus reaches degraded
// clusters: second failures, lost quorum, and nodes that cannot be fenced.
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "common/config/cluster_config.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/takeover/record.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

using forecast::EventKind;

/// Longer than the interval of the monitors, and than the pause between the retries of a failing fence.
constexpr Duration quiet_time = 70s;
/// The interval of a monitor plus the time of a slow agent.
constexpr Duration longest_detection = 140s;
constexpr Duration device_monitor_interval = 120s;

cib::Operation meta_of(const std::string& resource, const std::string& name, const std::string& value) {
  const auto set = attribute_set("meta_attributes", fmt::format("forecast-{}-{}", resource, name), {{name, value}});
  return modify("resources", fmt::format(R"(<primitive id="{}">{}</primitive>)", resource, set));
}

cib::Operation constraint(const std::string& xml) {
  return modify("constraints", "<constraints>" + xml + "</constraints>");
}

cib::Operation location(const std::string& resource, const std::string& node, const char* score) {
  return constraint(
      fmt::format(R"(<rsc_location id="{0}-{1}" rsc="{0}" node="{1}" score="{2}"/>)", resource, node, score));
}

std::string text_of(const forecast::Running& running) {
  std::string text;
  for (const auto& [resource, nodes] : running)
    text += fmt::format(" {}={}{}{}", resource, fmt::join(nodes.active, ","), nodes.promoted.empty() ? "" : "/",
                        fmt::join(nodes.promoted, ","));
  return text;
}

/// Returns whether the forecast has sent a resource to one of several nodes with the same score.
bool breaks_a_tie(const forecast::Forecast& predicted) {
  for (const auto& transition : predicted.transitions)
    for (const auto& one : transition.plan.placements)
      if (one.to != one.from &&
          (one.decided_by == scheduler::Decision::load || one.decided_by == scheduler::Decision::name))
        return true;
  return false;
}

std::map<std::string, std::pair<std::size_t, std::size_t>> instance_counts(const forecast::Running& running) {
  std::map<std::string, std::pair<std::size_t, std::size_t>> counts;
  for (const auto& [resource, nodes] : running) counts[resource] = {nodes.active.size(), nodes.promoted.size()};
  return counts;
}

bool is_simulated_service(const std::string& id) {
  return id == "r0" || id == "r1" || id == "r2" || id == database || id == guest;
}

}  // namespace

/// An event as the forecast gets it, and as it really happens.
struct World::Trial {
  std::string_view name;
  std::vector<forecast::SimulatedEvent> events{};
  std::vector<cib::Operation> operations{};
  Event act{};
};

void World::run_forecasts() {
  run_step({"settle"});
  // From here on, no host boots or restarts its resource manager by itself.
  for (auto* host : nodes_) host->broken = true;
  vary_configuration();
  plant_defects();
  for (auto left = scenario_.forecasts; left > 0 && !failed() && synced_host() != nullptr; --left) {
    const auto snapshot = synced_host()->process->controller.snapshot();
    if (auto trial = draw_trial(snapshot)) compare_forecast(snapshot, *trial);
  }
}

Host* World::synced_host() {
  const auto found = std::ranges::find_if(
      nodes_, [](const Host* host) { return host->process && host->process->controller.is_synced(); });
  return found == nodes_.end() ? nullptr : *found;
}

void World::vary_configuration() {
  std::vector<cib::Operation> operations;
  const auto add = [&](std::uint64_t one_in, cib::Operation operation) {
    if (rng_.chance(1, one_in)) operations.push_back(std::move(operation));
  };
  // Watchdog fencing without disks refuses `ignore`. With disks, the policy is only safe in two-node clusters.
  constexpr std::array policies{"freeze", "demote", "ignore"};
  const std::string policy = rng_.chance(1, 3) ? policies.at(rng_.below(scenario_.has_watchdog() ? 2 : 3)) : "stop";
  ignores_quorum_ = policy == "ignore";
  add(1, set_property("no-quorum-policy", policy));
  add(10, set_property("shutdown-lock", "true"));
  add(8, meta_of("r0", "requires", "quorum"));
  if (!scenario_.has_fencing()) add(6, meta_of("r1", "requires", "nothing"));
  add(2, meta_of("r2", "migration-threshold", "1"));
  add(2, location("r0", random_host().name, "100"));
  add(3, location("r1", random_host().name, "5"));
  add(4, location("r2", random_host().name, "-INFINITY"));
  add(4, constraint(R"(<rsc_order id="r0-then-r1" first="r0" then="r1"/>)"));
  if (scenario_.has_fencing() && rng_.chance(1, 3))
    add(1,
        constraint(
            R"(<rsc_colocation id="r0-with-db" rsc="r0" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>)"));
  else if (!scenario_.group)
    add(2, constraint(fmt::format(R"(<rsc_colocation id="r2-with-r0" rsc="r2" with-rsc="r0" score="{}"/>)",
                                  rng_.chance(1, 2) ? "INFINITY" : "-INFINITY")));
  // A failure that expires during the comparison would be a second event.
  if (scenario_.administrator) add(1, remove_element("resource-defaults"));
  configure(std::move(operations));
  wait_until_quiet();
}

/// Breaks things in ways that the cluster can know before the event.
void World::plant_defects() {
  if (failed() || synced_host() == nullptr) return;
  const auto document = synced_host()->process->controller.document().clone();
  const auto cluster = scheduler::read_cluster_state(document, wall());
  if (auto& host = random_host(); rng_.chance(2, 3)) {
    const auto resource = fmt::format("r{}", rng_.below(resource_count));
    const auto key =
        takeover::record_key(cluster, find_resource(cluster, resource).value(), find_node(cluster, host.name).value());
    if (!host.services[resource].running) {
      log("{} lacks the agent of {}", host.name, resource);
      host.unstartable.insert(resource);
      request(host, controller::AttributeRequest{host.name, takeover::record_attribute,
                                                 takeover::encode_record({{key, {takeover::Problem::agent}}})});
    }
  }
  // A storage device also unfences, so its failure would stop the resources before any event.
  for (const auto& resource : cluster.resources)
    if (resource.type == "fence_sim_power" && rng_.chance(1, 4)) {
      log("the device {} fails", resource.id);
      dead_devices_.emplace(resource.id);
    }
  if (!dead_devices_.empty()) advance(device_monitor_interval + longest_detection);
  // Two nodes that both lose all disks would reset before any event.
  if (scenario_.sbd_disks > 0 && rng_.chance(1, 2))
    for (auto left = rng_.between(1, static_cast<std::int64_t>(scenario_.sbd_disks)); left > 0; --left) {
      log("SBD disk {} fails", left - 1);
      for (auto* host : nodes_) host->watchdog.paths.at(static_cast<std::size_t>(left - 1)) = DiskPath::failed;
      bus_.note_change();
    }
  wait_until_quiet();
}

std::optional<World::Trial> World::draw_trial(const controller::Snapshot& snapshot) {
  auto& host = random_host();
  auto& other = random_host();
  const auto resource = fmt::format("r{}", rng_.below(resource_count));
  const auto fail_host = [this](Host& victim) {
    // A working device can report one node as off while the fence of another fails. The event does not say which
    // kind of failure it is, so the forecast assumes that the node keeps its power.
    if (dead_devices_.empty() && rng_.chance(1, 2)) set_switch(victim, victim.switched_on, false);
    crash_host(victim);
  };
  const auto choice = rng_.below(100);
  if (!host.process) {
    const auto boot = [this, &host] {
      crash_host(host);
      host.broken = false;
      host.unstartable.clear();  // the results of its checks are gone too
      host.switched_on = host.outlet_a = host.outlet_b = true;
      begin_boot(host);
      wait_for([&host] { return host.process ? "" : host.name + " does not boot"; });
      host.broken = true;
    };
    // A node that has left resources running would lose them in its reboot, which is another event.
    if (std::ranges::any_of(host.services, [](const auto& one) { return one.second.running; })) return std::nullopt;
    return Trial{"forecasts of a node's return", {{EventKind::start, host.name}}, {}, boot};
  }
  if (choice < 25)
    return Trial{"forecasts of a node failure", {{EventKind::kill, host.name}}, {}, [=, &host] { fail_host(host); }};
  if (choice < 33 && &other != &host && other.process)
    return Trial{"forecasts of two simultaneous failures",
                 {{EventKind::kill, host.name}, {EventKind::kill, other.name}},
                 {},
                 [=, &host, &other] {
                   fail_host(host);
                   fail_host(other);
                 }};
  if (choice < 48)
    return Trial{"forecasts of a clean stop", {{EventKind::stop, host.name}}, {}, stop_stage(host).begin};
  if (choice < 62) {
    const std::string victim = scenario_.has_fencing() && rng_.chance(1, 3) ? database : resource;
    if (!host.services[victim].running || host.services[victim].is_faulty) return std::nullopt;
    return Trial{
        "forecasts of a resource failure", {{EventKind::fail, victim + "@" + host.name}}, {}, [=, this, &host] {
          failure_injected_ = true;
          host.services[victim].is_faulty = true;
          advance(longest_detection);
        }};
  }
  if (!snapshot.quorate) return std::nullopt;
  if (choice < 78) return Trial{"forecasts of a standby", {}, {set_standby(host.id.value, rng_.chance(3, 4))}};
  if (choice < 88)
    return Trial{
        "forecasts of a constraint", {}, {location(resource, host.name, rng_.chance(1, 2) ? "INFINITY" : "-INFINITY")}};
  if (choice < 94) return Trial{"forecasts of a disabled resource", {}, {meta_of(resource, "target-role", "Stopped")}};
  return Trial{"forecasts of an unmanaged resource", {}, {meta_of(resource, "is-managed", "false")}};
}

forecast::Running World::running_services() {
  forecast::Running running;
  for (auto* host : nodes_) {
    expire_leases(*host);
    for (const auto& [resource, service] : host->services) {
      if (!host->process || !service.running || service.is_faulty || !is_simulated_service(resource)) continue;
      running[resource].active.insert(host->name);
      if (service.promoted) running[resource].promoted.insert(host->name);
    }
  }
  return running;
}

namespace {

/// Returns whether a fence is in progress for the first time. One that has failed is repeated without end.
bool has_first_fence(const std::vector<model::Fence>& fences) {
  return std::ranges::any_of(fences, [&](const model::Fence& one) {
    return one.state == model::FenceState::pending && std::ranges::none_of(fences, [&](const model::Fence& other) {
             return other.target == one.target && other.state == model::FenceState::failed;
           });
  });
}

/// Returns whether the last fence of the node that has ended was a failure. The history has the newest entry first.
bool has_failing_fence(const std::vector<model::Fence>& fences, const std::string& node) {
  const auto last = std::ranges::find_if(
      fences, [&](const model::Fence& one) { return one.target == node && one.state != model::FenceState::pending; });
  return last != fences.end() && last->state == model::FenceState::failed;
}

}  // namespace

void World::wait_until_quiet() {
  auto last = running_services();
  auto since = now_;
  wait_for([&]() -> std::string {
    const auto snapshot =
        synced_host() != nullptr ? synced_host()->process->controller.snapshot() : controller::Snapshot();
    const bool is_fencing = std::ranges::count(snapshot.fences, model::FenceState::pending, &model::Fence::state) > 0;
    const auto is_work = [&](const auto& entry) {
      const AgentRun& run = entry.second;
      // The power checks never end, and neither do the retries of a failing fence or of a failing `on` after it.
      if (run.action == "list" || run.action == "status") return false;
      if (run.action == "on" && run.target && !hosts_.at(*run.target).process &&
          snapshot.cib.contains(cib::power_on_notice))
        return false;
      if (run.target) return !has_failing_fence(snapshot.fences, hosts_.at(*run.target).name);
      // An action of the DC can wait for a slow monitor.
      return !run.recurring || (!snapshot.idle && !is_fencing);
    };
    const bool is_busy =
        has_first_fence(snapshot.fences) || std::ranges::any_of(nodes_, [&](const Host* host) {
          return std::ranges::any_of(host->agents, is_work) || (host->process && host->process->stops_cluster);
        });
    if (auto current = running_services(); is_busy || current != last) {
      last = std::move(current);
      since = now_;
    }
    return now_ - since >= quiet_time ? "" : "the cluster does not become quiet";
  });
}

void World::compare_forecast(const controller::Snapshot& snapshot, const Trial& trial) {
  auto config = std::make_shared<config::ClusterConfig>();
  for (const auto* host : nodes_) config->nodes.push_back({host->id, host->name, {}});
  config->quorum.device.configured = scenario_.arbiter;
  config->quorum.two_node = config->quorum.wait_for_all = nodes_.size() == 2 && !scenario_.arbiter;
  const auto changed = cib::apply(cib::Document::parse(snapshot.cib).value(), {trial.operations, "", "", "", wall()});
  if (!changed) return violation(Check::controller_bug, "cannot apply the change: " + changed.error().reason.text());
  const auto predicted = forecast::predict(
      changed->document, forecast::Conditions::of_cluster({wall(), 0s}, snapshot.holds, config, {}, {}), trial.events);
  if (!predicted) return violation(Check::forecast_differs, "no forecast: " + predicted.error().reason.text());

  const auto began = wall();
  record_fault(trial.name);
  log("events: {}; before:{}", join_messages(predicted->descriptions, ", "), text_of(running_services()));
  bool is_refused = false;
  if (trial.act)
    trial.act();
  else
    request(*synced_host(), controller::ApplyRequest{{trial.operations, "", "", "", {}}},
            [&is_refused](const controller::Answer& answer) { is_refused = std::holds_alternative<Error>(answer); });
  wait_until_quiet();
  if (failed() || is_refused) return;

  std::set<std::string> fenced;
  if (const auto* host = synced_host())
    for (const auto& fence : host->process->controller.snapshot().fences)
      if (fence.at.seconds >= began.seconds && fence.state == model::FenceState::success && fence.action != "on")
        fenced.insert(fence.target);
  auto expected = predicted->running;
  std::erase_if(expected, [](const auto& one) { return !is_simulated_service(one.first); });
  const auto actual = running_services();

  count("forecasts");
  count(trial.name);
  if (predicted->costs_quorum()) count("forecasts with a loss of quorum");
  if (!predicted->unfenced.empty()) count("forecasts with a failing fence");
  if (!predicted->reset.empty()) count("forecasts with a watchdog reset");
  if (!predicted->defects.empty()) count("forecasts with a failing start");
  if (!predicted->fenced.empty()) count("forecasts with a fence");
  if (expected.contains(database)) count("forecasts with a promotable clone");
  if (!predicted->open_promotions.empty()) count("forecasts that call the promotion open");
  const bool has_same_fences = synced_host() == nullptr || fenced == predicted->fenced;
  if (!predicted->open_placements.empty()) count("forecasts that name an alternative");
  if (expected == actual && has_same_fences) return count("forecasts that are exact");
  // Where the forecast says that it cannot know, that part may differ. Everything else must still be right.
  auto certain = actual;
  const auto exclude = [&](const std::string& resource) {
    certain.erase(resource);
    expected.erase(resource);
  };
  const auto description = fmt::format("expected{} and the fences [{}], but found{} and [{}]", text_of(expected),
                                       fmt::join(predicted->fenced, ","), text_of(actual), fmt::join(fenced, ","));
  if (!predicted->open_promotions.empty()) {
    for (auto* running : {&expected, &certain})
      if (running->contains(database)) running->at(database).promoted.clear();
    // r0 follows the promoted role, and its node decides about the load, the order and the colocation of the others.
    if (snapshot.cib.find("r0-with-db") != std::string::npos &&
        (!actual.contains(database) || !predicted->running.contains(database) ||
         actual.at(database) != predicted->running.at(database)))
      for (const auto* resource : {"r0", "r1", "r2", guest}) exclude(resource);
    if (expected == certain && has_same_fences)
      return count("forecasts that differ in a promotion that they call open");
  }
  for (auto [resource, nodes] : predicted->open_placements) {
    if (!certain.contains(resource) || !expected.contains(resource)) continue;
    nodes.insert(expected.at(resource).active.begin(), expected.at(resource).active.end());
    const auto& found = certain.at(resource).active;
    if (found.size() == expected.at(resource).active.size() && std::ranges::includes(nodes, found)) exclude(resource);
  }
  if (expected == certain && has_same_fences) return count("forecasts that name the outcome only as an alternative");
  // A plan that the DC makes in the middle of a transition sees another load, and can break a tie in another way.
  // main.cpp limits how often that may happen.
  if (has_same_fences && breaks_a_tie(*predicted) && instance_counts(expected) == instance_counts(certain))
    return count(unforeseen_ties);
  log("the CIB of the forecast:\n{}", changed->document.text());
  violation(Check::forecast_differs,
            fmt::format("{} ({}): {}", trial.name, join_messages(predicted->descriptions, ", "), description));
}

}  // namespace relevo::sim
