// The promises, checked while the cluster runs and when all is quiet again.
#include <fmt/format.h>

#include <algorithm>

#include "resmgr/controller/digest.hpp"
#include "tests/sim_cluster/world.hpp"

namespace relevo::sim {

void World::say(const std::string& what) {
  const auto line = fmt::format("{:9.3f} {}\n", static_cast<double>(now_.time_since_epoch().count()) / 1e9, what);
  trace_digest_ = controller::fingerprint(line, trace_digest_);
  if (plan_.trace) fmt::print("{}", line);
}

void World::violated(const std::string& what) {
  say("VIOLATION " + what);
  if (!violation_) violation_ = what;
}

std::uint64_t value_in(const std::string& cib, NodeId id) {
  const auto key = fmt::format("name=\"sim-{}\" value=\"", id);
  const auto found = cib.find(key);
  std::uint64_t value = 0;
  for (auto i = found + key.size(); found != std::string::npos && cib[i] != '"'; ++i)
    value = value * 10 + static_cast<std::uint64_t>(cib[i] - '0');
  return value;
}

/// Without fencing too: a node that is cut off has stopped before another one starts. Where both daemons of a living
/// host died at once, the leases of its addresses have to end first.
void World::check_single(Host& host) {
  if (plan_.quorum.two_node && !plan_.fencing) return;  // both halves may act: only fencing could help
  const auto is_exempt = [&](const Host& one) { return !plan_.fencing && now_ < one.exempt_until; };
  for (const auto& [resource, running] : host.agents->running()) {
    if (running.operation.klass == "stonith") continue;  // it may be watched from several hosts
    for (auto& [id, other] : hosts_) {
      if (id == host.id || !other.up || is_exempt(other) || is_exempt(host)) continue;
      other.agents->expire(now_);
      if (other.agents->running().contains(resource))
        violated(fmt::format("{} runs on {} and on {}", resource, host.id, id));
    }
  }
  if (!host.agents->running().empty()) ++starts_seen_;
}

/// The same message at the same place gives the same state.
void World::check_digest(Host& host, const Handed& handed) {
  if (!host.process || !host.process->core.is_synced()) return;
  if (plan_.tempo > 1 && handed.place % 16 != 0) return;  // half of the time would go into this
  const auto digest = host.process->core.digest();
  const auto [known, fresh] = digests_.try_emplace({handed.ring, handed.place, handed.parting}, digest);
  if (!fresh && known->second != digest)
    violated(fmt::format("node {} differs after message {} of ring {}", host.id, handed.place, to_string(handed.ring)));
}

/// Whoever comes in sync where changes are accepted knows all that was acknowledged.
void World::check_acked(Host& host) {
  // One of two may have to go on with an old copy; what was acknowledged is looked for at the end.
  if (plan_.nodes % 2 == 0 && (plan_.quorum.two_node || plan_.quorum.arbiter)) return;
  const auto snapshot = host.process->core.snapshot();
  if (!snapshot.quorate || snapshot.cib.find("have-quorum=\"1\"") == std::string::npos) return;
  for (const auto& [id, other] : hosts_) {
    const auto value = value_in(snapshot.cib, id);
    if (value < other.acked)
      violated(fmt::format("node {} has {} of node {}'s changes, {} were acknowledged", host.id, value, id, other.acked));
  }
}

/// What was acknowledged is in the configuration, or, where both halves took changes while they were apart, in a file.
void World::check_kept(const std::string& cib) {
  for (const auto& [id, client] : hosts_) {
    if (value_in(cib, id) >= client.acked) continue;
    bool told = false;
    for (const auto& [owner, host] : hosts_)
      for (const auto& apart : host.disk.apart) {
        const auto is_newer = [&](const auto& other) {
          return value_in(cib, other.first) > value_in(apart, other.first);
        };
        told = told || (value_in(apart, id) >= client.acked && std::any_of(hosts_.begin(), hosts_.end(), is_newer));
      }
    if (!told)
      violated(
          fmt::format("{} of node {}'s changes are left, {} were acknowledged", value_in(cib, id), id, client.acked));
  }
}

void World::check_end() {
  std::optional<std::string> digest;
  for (auto& [id, host] : hosts_) {
    if (!host.process) return violated(fmt::format("node {} has no process at the end", id));
    const auto snapshot = host.process->core.snapshot();
    if (!snapshot.synced) return violated(fmt::format("node {} is not in sync at the end", id));
    if (!snapshot.idle) violated(fmt::format("node {} is not idle at the end", id));
    if (digest && *digest != host.process->core.digest()) violated("the states differ at the end");
    digest = host.process->core.digest();
    check_kept(snapshot.cib);
    host.agents->expire(now_);
  }
  check_placed();
  check_fences_answered();
}

void World::check_placed() {
  for (int i = 0; i < resource_count; ++i) {
    int copies = 0;
    for (const auto& [id, host] : hosts_) copies += host.agents->running().contains(fmt::format("r{}", i)) ? 1 : 0;
    if (copies != 1) violated(fmt::format("r{} runs {} times in a quiet cluster", i, copies));
  }
}

}  // namespace relevo::sim
