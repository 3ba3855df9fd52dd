// The faults of a witness's store, the episodes that need a witness, and `relevo quorum unblock`.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

std::vector<World::Fault> World::store_faults_of(Host& host) {
  if (!scenario_.witness) return {};
  const auto disturb = [this, &host](const StorePath& path) {
    const auto time = choose("down", 3 * outage_time());
    for (auto* node : choose("both", rng_.below(2)) == 1 ? nodes_ : std::vector{&host}) {
      node->witness.path = path;
      in_episode(time, [node] { node->witness.path = {}; });
    }
  };
  return {
      {"store outage", 12, [=] { disturb({.is_down = true}); }},
      {"slow store", 12,
       [=, this] { disturb({.longest_delay = choose("delay", between(50ms, rng_.chance(2, 3) ? 1s : 6s))}); }},
      {"unreliable store", 12, [=, this] { disturb({.fault_percent = choose("percent", 2 + rng_.below(30))}); }},
      {"store restore", 10,
       [this] { restore_store(choose("age", rng_.chance(1, 4) ? between(0s, 1h) : outage_time())); }},
  };
}

void World::restore_store(Duration age) {
  log("the store is restored from a backup that is {} ms old", to_ms(age));
  count("restores of the store");
  store_.restore(age);
}

std::vector<World::Action> World::witness_actions(Host& host, const Step& step) {
  const auto time = step.time;
  return {
      {"long store outage",
       [this] {
         record_fault("long store outage");
         for (auto* node : nodes_) node->witness.path.is_down = true;
       }},
      {"repair the store", [this] { reach_arbiter(); }},
      {"restore the store", [this, time] { restore_store(time); }},
      {"restore the power",
       [this, &host] {
         record_fault("the power returns", &host);
         host.has_lost_power = true;
         end_outage(host, false);
       }},
      {"require service", [this, time] { require_service(time); }},
  };
}

void World::witness_episode() {
  run_step({.action = "wait", .time = 15s});
  run_step({"settle"});
  const auto choice = rng_.below(10);
  if (choice < 2)
    store_outage_episode();
  else if (choice < 4)
    lost_claim_episode();
  else
    claim_episode();
  run_step({"allow stops"});
  end_with_recovery();
}

/// No fault of the store may stop anything, with both nodes or with a holder.
void World::store_outage_episode() {
  auto& host = random_host();
  if (rng_.chance(1, 2)) {
    run_step({"permanent host failure", peer_of(host).id.value});
    run_step({.action = "wait", .time = 10s});
    run_step({"wait for the fence"});
  }
  run_step({"forbid stops"});
  run_step(rng_.chance(1, 2) ? Step{"long store outage"} : draw_step(store_faults_of(host), host));
  run_step({.action = "require service", .time = rng_.chance(1, 4) ? 10min : outage_time()});
  run_step({"repair the store"});
  run_step({.action = "require service", .time = 15s});
}

/// The store loses a claim that the loser has not seen. The holder must repair it before the loser's late claim.
void World::lost_claim_episode() {
  const auto loser = random_host().id.value;
  const auto began = now_;
  run_step({"make devices fast"});
  run_step({"loss of the arbiter", loser});
  run_step({"long isolation", loser});
  run_step({.action = "wait", .time = 3min});
  run_step({"wait for the fence"});
  run_step({.action = "restore the store", .time = now_ - began});
  if (rng_.chance(1, 2)) {
    run_step({"forbid stops"});
    run_step({"repair the store"});
  } else {
    // The holder cannot reach the store for its repair. That is the remaining risk, and the cluster must recover.
    run_step({"loss of the arbiter", 3 - loser});
    run_step({.action = "send changes", .time = 1min, .count = 8});
  }
  run_step({.action = "wait", .time = 1min});
}

/// Random faults of the store rarely meet a claim, so this episode puts both close together.
void World::claim_episode() {
  constexpr std::array faults{"switch outage", "long isolation", "kernel crash", "relevo-membershipd kill",
                              "stop one node"};
  for (auto left = rng_.between(2, 6); left > 0 && !failed(); --left) {
    auto& host = random_host();
    run_step(draw_step(store_faults_of(host), host));
    if (rng_.chance(1, 3))
      inject_fault();
    else
      run_step({faults.at(rng_.below(faults.size())), random_host().id.value});
    const auto gap = rng_.chance(1, 2) ? between(0s, 2s) : between(2s, 60s);
    run_step({.action = "send changes", .time = gap, .count = 3});
    run_step({.action = "wait", .time = gap});
  }
  run_step({"reset agent times"});
  // If that node was the holder, its peer needs `relevo quorum unblock`.
  if (const auto node = random_host().id.value; scenario_.checks_recovery && rng_.chance(1, 2)) {
    run_step({"long power loss", node});
    run_step({"recover", node});
    run_step({"long isolation", node});
    run_step({"restore the power", node});
    run_step({.action = "wait", .time = outage_time()});
  }
}

void World::require_service(Duration time) {
  const auto began = now_;
  after(time / 2, [this] { configure({set_property("sim-test", std::to_string(++last_id_))}); });
  while (now_ < began + time && !failed()) {
    advance(500ms);
    auto obstacle = placement_obstacle();
    if (refused_at_ > began) obstacle = refusal_.text();
    for (const auto* host : nodes_)
      if (host->evidence.quorum_lost_at > began) obstacle = host->name + " has lost quorum";
    if (!obstacle.empty()) return violation(Check::needless_stop, "after a fault of the store, " + obstacle);
  }
}

std::string World::witness_obstacle(const Host& host) {
  const auto* client = witness_client(host);
  if (client == nullptr) return {};
  if (const auto state = client->summary(now_).state; state != "ready")
    return fmt::format("the witness has the state '{}' on {}", state, host.name);
  const auto stored = host.disk.witness ? host.disk.witness->stored() : std::nullopt;
  return stored && store_.contains(*stored) ? "" : "the store lacks the record of " + host.name;
}

bool World::unblock_witness(Host& host) {
  const auto is_named = [&] {
    const auto* client = witness_client(host);
    return client != nullptr && client->obstacle().text().find("'relevo quorum unblock'") != std::string::npos;
  };
  if (bus_.at(host.id).quorum.quorate || !is_named()) return false;
  power_off_by_hand(peer_of(host));
  if (!is_named()) return true;
  log("the administrator runs 'relevo quorum unblock' on {}", host.name);
  count("named commands: quorum unblock");
  // The command gives up the changes that only the peer has. Every later change must be kept.
  for (auto* node : nodes_)
    node->acknowledged_value = std::min(node->acknowledged_value, value_in(host.disk.stored.cib, node->id));
  if (const auto begun = witness_client(host)->unblock(now_); !begun)
    violation(Check::no_recovery, "the cluster named 'relevo quorum unblock', which failed: " + begun.error().message);
  drive_witness(host);
  after(5s, [this] { send_changes(4, 2s); });
  return true;
}

}  // namespace relevo::sim
