// The signs of life that a membership daemon reports for the nodes that its resource manager watches.
//
// Ping is the only source. It stands for the others, because the controller treats all sources alike.
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

constexpr Duration ping_interval = 100ms;

}  // namespace

bool World::answers_ping(const Host& target, const Host& observer) {
  const bool is_reachable = target.side == observer.side || target.is_only_filtered || observer.is_only_filtered;
  return target.up && !target.paused && is_reachable;
}

void World::watch_nodes(Host& host, const std::vector<NodeId>& nodes) {
  auto& process = *host.process;
  std::erase_if(process.watches, [&](const auto& watch) { return std::ranges::count(nodes, watch.first) == 0; });
  for (const auto node : nodes) process.watches.try_emplace(node);
  if (!process.watches.empty() && !std::exchange(process.is_pinging, true))
    on_process(host, 1ms, [this, &host] { ping_watched_nodes(host); });
}

void World::ping_watched_nodes(Host& host) {
  auto& process = *host.process;
  process.is_pinging = !process.watches.empty();
  if (!process.is_pinging) return;
  std::vector<SignOfLife> signs;
  for (auto& [node, heard_since] : process.watches) {
    if (bus_.at(host.id).client)
      signs.push_back({.node = node, .source = SignOfLife::Source::probe, .period = ping_interval});
    if (!bus_.at(host.id).client || !answers_ping(hosts_.at(node), host)) {
      heard_since.reset();
      continue;
    }
    // A pause of this process can hide a whole reboot of the node.
    if (!heard_since || *heard_since < process.resumed_at) heard_since = now_;
    signs.push_back({.node = node, .unbroken = now_ - *heard_since, .period = ping_interval});
  }
  on_process(host, ping_interval, [this, &host] { ping_watched_nodes(host); });
  if (planted(PlantedBug::no_signs_of_life)) return;
  for (const auto& sign : signs) feed(host, sign);
}

}  // namespace relevo::sim
