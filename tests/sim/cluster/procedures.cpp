// The commands that stop and start daemons. They take the same steps as `relevo cluster stop`, `start` and `renew`.
#include <algorithm>
#include <memory>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::run_procedure(std::vector<Stage> stages) {
  ++procedures_;
  stages.front().begin();
  continue_procedure(std::make_shared<std::vector<Stage>>(std::move(stages)), 0);
}

void World::continue_procedure(const std::shared_ptr<std::vector<Stage>>& stages, std::size_t index) {
  in_episode(between(20ms, 200ms), [this, stages, index] {
    if (!stages->at(index).is_done()) return continue_procedure(stages, index);
    if (index + 1 == stages->size()) {
      --procedures_;
      return;
    }
    stages->at(index + 1).begin();
    continue_procedure(stages, index + 1);
  });
}

World::Stage World::delay_stage(Duration time) {
  const auto end = std::make_shared<Instant>();
  return {[this, end, time] { *end = now_ + time; }, [this, end] { return now_ >= *end; }};
}

/// As with --force: the stop is never refused. If the resource manager dies during its shutdown, it is restarted.
World::Stage World::stop_stage(Host& host) {
  const auto begin = [this, &host] {
    if (!host.process) return;
    record_fault("cluster stop", &host);
    host.process->stops_cluster = true;
    request(host, controller::StopRequest{});
  };
  const auto is_done = [this, &host] {
    return host.stays_stopped ? !bus_.at(host.id).up : !host.process || !host.process->stops_cluster;
  };
  return {begin, is_done};
}

World::Stage World::start_stage(Host& host) {
  const auto begin = [this, &host] {
    host.stays_stopped = false;
    start_membership(host);
    start_process(host);
  };
  return {begin, [&host] { return host.process && host.process->controller.is_synced(); }};
}

void World::stop_for_a_while(Host& host, Duration delay) {
  run_procedure({delay_stage(delay), stop_stage(host), delay_stage(choose("down", outage_time())), start_stage(host)});
}

void World::renew(const std::vector<Host*>& hosts) {
  const auto is_armed = [](const Host* node) { return node->watchdog.armed.has_value(); };
  std::vector<Stage> stages;
  for (auto* host : hosts) {
    const auto is_in_maintenance = [host] {
      return host->process &&
             host->process->controller.document().section("crm_config").find_child_by_attribute("id", "admin-renew");
    };
    const auto is_idle = [this, host] {
      const auto expected = std::ranges::count(nodes_, false, &Host::broken);
      if (!host->process || std::ssize(bus_.at(host->id).group) < expected) return false;
      const auto snapshot = host->process->controller.snapshot();
      return snapshot.quorate && snapshot.idle;
    };
    stages.insert(
        stages.end(),
        {{[this, host] {
            host->is_renewing = bus_.tenure(host->id) != 0;
            set_watchdogs_paused(true);
          },
          [=, this] { return std::ranges::none_of(nodes_, is_armed); }},
         {[this] { configure({set_maintenance_mode("admin-renew")}); }, is_in_maintenance},
         delay_stage(30ms),
         {[this, host] { restart_process(*host, 50ms); }, [host] { return static_cast<bool>(host->process); }},
         stop_stage(*host),
         start_stage(*host),
         {[] {}, is_idle},
         {[this] { configure({remove_element("admin-renew")}); }, [=] { return !is_in_maintenance(); }},
         {[this] { set_watchdogs_paused(false); },
          [=, this] { return !scenario_.has_watchdog() || std::ranges::all_of(nodes_, is_armed); }}});
  }
  run_procedure(std::move(stages));
}

/// Stops some nodes in turn, but never all. The resource managers of the others may restart during that time.
void World::stop_for_patching() {
  planned_work_ = "a planned stop of nodes";
  // Two consecutive operations, such as a demotion and a stop, must fit into the time that the watchdog leaves.
  const auto agent_time = choose("agent-time", between(0ms, 1200ms));
  for (auto* host : nodes_) host->agent_time = agent_time;
  auto others = nodes_;
  std::vector<Host*> stopped;
  std::vector<Stage> stages;
  for (auto left = 1 + choose("nodes", rng_.below(nodes_.size() - 1)); left > 0; --left) {
    stopped.push_back(others.at(choose("next", rng_.below(others.size()))));
    std::erase(others, stopped.back());
    stages.insert(stages.end(), {stop_stage(*stopped.back()), delay_stage(between(3s, 10s))});
  }
  const auto restart_others = [this, others] {
    for (auto* host : others)
      if (bus_.at(host->id).quorum.quorate && host->process->controller.snapshot().idle) restart_process(*host, 50ms);
  };
  if (choose("restart", rng_.below(2)) == 1) stages.push_back({restart_others, [] { return true; }});
  stages.push_back(delay_stage(between(5s, 40s)));
  for (auto* host : stopped) stages.push_back(start_stage(*host));
  run_procedure(std::move(stages));
}

}  // namespace relevo::sim
