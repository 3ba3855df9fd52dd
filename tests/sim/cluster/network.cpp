// The network: when the membership layer notices a change, and how its messages reach the controllers.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::network_changed() {
  ++topology_;
  bus_.note_change();
  std::map<int, std::vector<NodeId>> sides;
  for (auto* host : nodes_)
    if (bus_.at(host->id).up && !host->paused) sides[host->side].push_back(host->id);
  for (const auto& [side, members] : sides) {
    std::map<RingId, std::vector<NodeId>> old_rings;
    for (const auto id : members) {
      const auto& ring = *bus_.at(id).ring;
      old_rings[ring.id].push_back(id);
      if (!std::ranges::includes(members, ring.members)) bus_.freeze(id);
    }
    // With fencing the simulator uses the default link timeout. Without it, it uses the fastest profile.
    auto delay = (scenario_.has_fencing() ? 200ms : 0ms) + between(30ms, 150ms);
    if (old_rings.size() > 1 && rng_.chance(1, 2)) {
      // Links come back one at a time, so some nodes meet before the others.
      std::array<std::vector<NodeId>, 2> first;
      for (const auto& [ring, ids] : old_rings) std::ranges::copy(ids, std::back_inserter(first.at(rng_.below(2))));
      for (auto& part : first) {
        std::ranges::sort(part);
        if (!part.empty()) form_ring(part, delay);
      }
      delay += between(20ms, 400ms);
    }
    form_ring(members, delay);
  }
}

void World::form_ring(const std::vector<NodeId>& members, Duration delay) {
  after(delay, [this, members, topology = topology_] {
    if (topology != topology_) return;  // a later change forms its own rings
    const auto& ring = *bus_.at(members.front()).ring;
    if (ring.members == members && !ring.frozen) return;
    std::string names;
    for (const auto id : members) names += " " + hosts_.at(id).name;
    log("new ring:{}", names);
    bus_.reform(members);
  });
}

void World::lose_carrier(Host& host) {
  host.side = 10 + static_cast<int>(host.id.value);
  network_changed();
  set_carrier(host, false);
}

void World::set_carrier(Host& host, bool is_up) {
  if (std::exchange(host.has_carrier, is_up) == is_up) return;
  on_process(host, 0s, [this, &host] { feed(host, controller::ClusterCarrier{host.has_carrier}); });
}

void World::reach_arbiter() {
  for (auto* host : nodes_) host->witness.path = {};
  for (auto* host : nodes_)
    if (!std::exchange(bus_.at(host->id).reaches_arbiter, true)) bus_.note_change();
}

void World::heal_network() {
  for (auto* host : nodes_) {
    host->is_only_filtered = false;
    set_carrier(*host, !is_direct_cable_dead_);
  }
  if (std::ranges::all_of(nodes_, [](const Host* host) { return host->side == 0; })) return;
  log("the network is repaired");
  for (auto& [id, host] : hosts_) host.side = 0;
  network_changed();
}

void World::lose_arbiter(Host& host) {
  if (scenario_.witness) {
    for (auto* node : nodes_) node->witness.path.is_down = node == &host;
    return;
  }
  for (auto* node : nodes_) bus_.at(node->id).reaches_arbiter = true;
  bus_.lose_arbiter(host.id);
  after(arbiter_hold * 4 / 5, [this, &host] {
    ++faults_;  // the loss of the vote justifies another fence
    bus_.expire_vote(host.id);
  });
  after(arbiter_hold, [this] { bus_.end_hold(); });
}

void World::run_bus() {
  bus_.turn();
  for (auto* host : nodes_) deliver_inbox(*host);
  bus_sleeps_ = true;
}

void World::wake_bus() {
  bus_sleeps_ = false;
  after(between(200us, 1500us), [this] { run_bus(); });
}

void World::deliver_inbox(Host& host) {
  if (!host.process || host.paused || host.process->paused) return;
  auto& inbox = bus_.at(host.id).inbox;
  // A resource manager lags behind its membership daemon by some events.
  for (auto n = rng_.below(8); n > 0 && !inbox.empty() && !failed(); --n) {
    auto handed = std::move(inbox.front());
    inbox.pop_front();
    // The resource manager asks for the tenure, so the answer follows the events that are already queued.
    if (const auto* quorum = std::get_if<QuorumView>(&handed.input); quorum != nullptr && quorum->members.size() == 1)
      bus_.tell_client(host.id, controller::Tenure{bus_.tenure(host.id)});
    feed(host, std::exchange(handed.input, controller::Tick{}));
    if (handed.is_message) check_digest(host, handed);
  }
}

}  // namespace relevo::sim
