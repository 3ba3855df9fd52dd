// One tick forms the partitions, places the addresses, and then gives each process its turn.
#include "tests/sim/run/world.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "cli/plans/run/configuration.hpp"

namespace relevo::sim::run {
namespace {

using Daemons = core::View::Daemons;
using Action = core::Decision::Action;

constexpr Duration tick_time = 100ms;

Mac mac_of(const Host& host) { return {2, 0, 0, 0, 0, static_cast<std::uint8_t>(host.index)}; }

bool has_address(const Host& host, const Address& ip) {
  return host.leftovers.contains(ip) || (host.process && host.process->running.contains(ip));
}

bool is_own(const Address& ip, std::size_t host) { return ip.bytes[0] == 10 && ip.bytes[3] == host + 1; }

}  // namespace

std::string address_of(std::size_t host, std::size_t network) { return fmt::format("10.0.{}.{}", network, host + 1); }

std::string name_in(const core::Layout& layout, std::size_t host) {
  for (const auto& [name, addresses] : layout.nodes)
    if (addresses.front().back() == static_cast<char>('1' + host)) return name;
  return "";
}

std::vector<Address> virtual_ips(const core::VersionPtr& version) {
  std::vector<Address> all;
  if (version)
    for (const auto& group : version->file.groups) all.push_back(core::ip_of(group.addresses.front()));
  return all;
}

World::World(std::size_t host_count, Rng& rng, Bug bug, bool is_traced)
    : hosts(host_count), rng_(rng), bug_(bug), is_traced_(is_traced) {
  for (std::size_t i = 0; i < host_count; ++i) hosts[i].index = i;
}

void World::trace(const std::string& text) const {
  if (is_traced_) fmt::print("{:7.1f} {}\n", std::chrono::duration<double>(now.time_since_epoch()).count(), text);
}

void World::fail(const std::string& message) {
  trace("VIOLATION: " + message);
  if (violation.empty()) violation = message;
}

bool World::lists(const Host& host, const Host& other) {
  return !name_in(host.process->input.version->layout, other.index).empty();
}

std::vector<const Host*> World::holders(const Address& ip) const {
  std::vector<const Host*> found;
  for (const auto& host : hosts)
    if (has_address(host, ip)) found.push_back(&host);
  return found;
}

// ---- the administrator's commands

void World::start(Host& host) {
  const auto& version = host.input.version;
  if (host.process || !host.has_power || !version || name_in(version->layout, host.index).empty()) return;
  trace(fmt::format("h{} starts with {}", host.index, version->digest));
  host.leftovers.clear();
  host.disk.key = host.input.key;
  auto& process = host.process.emplace(bug_ == Bug::record_lost ? "" : host.disk.record);
  process.input = host.input;
  process.agreement.load(version, name_in(version->layout, host.index), core::Agreement::Source::start,
                         rng_.next() | 1U);
}

void World::reload(Host& host) {
  const auto self = host.input.version ? name_in(host.input.version->layout, host.index) : "";
  if (!host.process || self.empty()) return;
  trace(fmt::format("h{} loads {}", host.index, host.input.version->digest));
  host.process->input = host.input;
  host.process->next_turn = now;
  host.process->agreement.load(host.input.version, self, core::Agreement::Source::signal, rng_.next() | 1U);
}

void World::stop(Host& host) {
  if (!host.process) return;
  trace(fmt::format("h{} stops", host.index));
  stops += static_cast<unsigned>(host.process->running.size());
  host.process.reset();
}

void World::kill(Host& host) {
  if (!host.process) return;
  for (const auto& ip : host.process->running)
    host.leftovers[ip] = now + std::chrono::milliseconds(rng_.between(2000, 3000));
  stop(host);
}

void World::run_for(Duration time) {
  for (const auto end = now + time; now < end && violation.empty(); now += tick_time) tick();
}

void World::tick() {
  std::vector<std::tuple<int, bool>> segments;
  for (auto& host : hosts) {
    std::erase_if(host.leftovers, [&](const auto& one) { return one.second <= now || !host.has_power; });
    segments.emplace_back(host.segment, host.has_power);
  }
  if (std::exchange(segments_, segments) != segments) network_changed_ = now;
  form_partitions();
  for (auto& host : hosts) {
    if (!host.process) continue;
    auto& process = *host.process;
    if (!process.is_quorate)
      while (!process.running.empty()) stop_address(host, *process.running.begin());
    else if (process.partition.front() == host.index)
      place_addresses(process.partition);
  }
  check_overlaps();
  for (std::size_t i = 0, first = rng_.below(hosts.size()); i < hosts.size(); ++i) {
    auto& host = hosts[(first + i) % hosts.size()];
    if (!host.process) continue;
    const bool is_turn = now >= host.process->next_turn;
    if (is_turn) observe(host);
    if (is_turn || now >= host.process->next_probe) probe(host);
    if (is_turn && host.process->has_probed) decide(host);
  }
}

// ---- the daemons

bool World::is_in_ring(const Host& host) const {
  return host.process && host.process->wants_daemons && !host.process->has_left && now >= host.process->daemons_ready;
}

/// Returns whether `to` accepts the packets of `from`. Their first link decides.
bool World::reaches(const Host& from, const Host& to) const {
  const auto &own = *from.disk.layout, &other = *to.disk.layout;
  const auto known = other.nodes.find(from.process->node);
  return from.segment == to.segment && from.zone == to.zone && from.disk.key == to.disk.key && own.name == other.name &&
         own.port == other.port && known != other.nodes.end() &&
         known->second.front() == own.nodes.at(known->first).front();
}

void World::form_partitions() {
  // Nodes that reach each other exchange their cluster.conf, and a node without quorum also asks for it from outside.
  for (auto& host : hosts)
    for (const auto& other : hosts)
      if (is_in_ring(host) && is_in_ring(other) && !host.process->is_quorate && other.process->is_quorate &&
          other.disk.layout_version > host.disk.layout_version && reaches(host, other) && reaches(other, host))
        adopt_layout(host, *other.disk.layout, other.disk.layout_version);
  std::vector<Host*> order;
  for (auto& host : hosts) {
    if (is_in_ring(host))
      order.push_back(&host);
    else if (host.process)
      host.process->partition.clear(), host.process->is_quorate = false;
  }
  // Existing partitions stay together.
  std::ranges::stable_sort(order, std::greater(), [](const Host* host) { return host->process->partition.size(); });
  std::vector<std::vector<std::size_t>> partitions;
  for (const auto* host : order) {
    const auto joined = std::ranges::find_if(partitions, [&](const auto& members) {
      return std::ranges::all_of(members,
                                 [&](std::size_t i) { return reaches(*host, hosts[i]) && reaches(hosts[i], *host); });
    });
    (joined == partitions.end() ? partitions.emplace_back() : *joined).push_back(host->index);
  }
  for (auto& members : partitions) {
    std::ranges::sort(members);
    if (std::ranges::any_of(members, [&](std::size_t i) { return hosts[i].process->partition != members; }))
      merge(members);
    for (const auto i : members) {
      const auto& layout = *hosts[i].disk.layout;
      hosts[i].process->is_quorate = has_quorum(layout, members);
      hosts[i].process->has_seen_all |= layout.nodes.size() != 2 || members.size() == 2;
    }
  }
}

void World::merge(std::vector<std::size_t>& members) {
  const auto newest =
      hosts[std::ranges::max(members, {}, [&](std::size_t i) { return hosts[i].disk.layout_version; })].disk;
  for (const auto i : members) {
    auto& host = hosts[i];
    if (host.disk.layout_version < newest.layout_version) adopt_layout(host, *newest.layout, newest.layout_version);
    if (host.disk.layout != newest.layout) host.process->has_left = true;
  }
  std::erase_if(members, [&](std::size_t i) { return hosts[i].process->has_left; });
  const auto rank = [&](std::size_t i) { return std::pair(hosts[i].disk.lineage, hosts[i].disk.epoch); };
  const auto best = hosts[std::ranges::max(members, {}, rank)].disk;
  const bool is_majority = 2 * members.size() > newest.layout->nodes.size() - newest.layout->without_vote.size();
  ++ring_;
  for (const auto i : members) {
    auto& host = hosts[i];
    host.disk.agreed = best.agreed;
    host.disk.epoch = best.epoch;
    host.disk.lineage = is_majority ? ring_ : best.lineage;
    // A node that starts alone waits for the others. Otherwise only the guard time applies.
    const bool is_lone_start = host.process->partition.empty() && members.size() < newest.layout->nodes.size();
    host.process->may_act_at = now + (is_lone_start ? 4s : 300ms);
    host.process->partition = members;
  }
  trace(fmt::format("partition {} with {}", members, best.agreed->digest));
}

void World::adopt_layout(Host& host, const core::Layout& layout, std::uint64_t version) {
  const auto own = layout.nodes.find(host.process->node);
  host.process->has_left = own == layout.nodes.end() || name_in(layout, host.index) != own->first;
  host.disk.layout = layout;
  host.disk.layout_version = version;
}

bool World::has_quorum(const core::Layout& layout, const std::vector<std::size_t>& members) const {
  const auto votes = std::ranges::count_if(members, [&](std::size_t i) {
    const auto& node = hosts[i].process->node;
    return layout.nodes.contains(node) && !layout.without_vote.contains(node);
  });
  return layout.nodes.size() == 2
             ? votes > 0
             : 2 * static_cast<std::size_t>(votes) > layout.nodes.size() - layout.without_vote.size();
}

void World::place_addresses(const std::vector<std::size_t>& members) {
  const auto wanted = virtual_ips(hosts[members.front()].disk.agreed);
  const auto is_taken = [&](std::size_t i, const Address& ip) {
    return bug_ != Bug::taken_ignored && hosts[i].process->taken.contains(ip);
  };
  std::set<Address> active;
  for (const auto i : members)
    for (const auto& ip : std::set(hosts[i].process->running))
      if (std::ranges::count(wanted, ip) == 0 || is_taken(i, ip) || !active.insert(ip).second) {
        yields += is_taken(i, ip) ? 1U : 0U;
        stop_address(hosts[i], ip);
      }
  if (std::ranges::any_of(members, [&](std::size_t i) { return now < hosts[i].process->may_act_at; })) return;
  for (const auto& ip : wanted)
    if (!active.contains(ip) && (bug_ == Bug::start_without_probe ||
                                 std::ranges::none_of(members, [&](std::size_t i) { return is_taken(i, ip); })))
      start_address(hosts[members[rng_.below(members.size())]], ip);
}

void World::start_address(Host& host, const Address& ip) {
  trace(fmt::format("h{} starts {}", host.index, ip_text(ip)));
  for (auto& other : hosts) {
    if (&other == &host || other.segment != host.segment) continue;
    // The partition may have held the address a moment ago. A node that has never done so has no such excuse.
    const bool was_near = std::ranges::any_of(host.process->partition, [&](std::size_t i) {
      const auto last = last_held_.find({ip, i});
      return last != last_held_.end() && now - last->second < 5s;
    });
    if (other.process && other.process->running.contains(ip) && !was_near &&
        now - std::max(held_since_[{ip, other.index}], network_changed_) > 1s)
      fail(fmt::format("h{} starts {}, for which h{} answers", host.index, ip_text(ip), other.index));
    if (other.process && other.process->conflicts.on_answer(ip, mac_of(host), now)) other.process->next_probe = now;
  }
  host.process->running.insert(ip);
  host.process->next_probe = now;
  held_since_[{ip, host.index}] = now;
}

void World::stop_address(Host& host, Address ip) {
  trace(fmt::format("h{} stops {}", host.index, ip_text(ip)));
  host.process->running.erase(ip);
  ++stops;
}

void World::check_overlaps() {
  std::map<Pair, Instant> current;
  for (const auto& host : hosts)
    for (const auto& other : hosts) {
      if (!host.process || !other.process) continue;
      for (const auto& ip : host.process->running) {
        if (std::ranges::count(host.process->partition, other.index) != 0) last_held_[{ip, other.index}] = now;
        if (&host == &other || host.segment != other.segment || !other.process->running.contains(ip) ||
            !lists(host, other))
          continue;
        const Pair pair{ip, host.index, other.index};
        const auto since = current[pair] = overlaps_.contains(pair) ? overlaps_[pair] : now;
        if (now - since > 5s) fail(fmt::format("h{} and h{} both keep {}", host.index, other.index, ip_text(ip)));
      }
    }
  overlaps_ = std::move(current);
}

// ---- the shell

void World::observe(Host& host) {
  auto& process = *host.process;
  const auto& disk = host.disk;
  core::View view;
  view.has_processes = process.wants_daemons || now < process.daemons_gone;
  view.key = disk.key == process.input.key ? core::View::Key::same : core::View::Key::other;
  view.layout = disk.agreed ? disk.layout : std::nullopt;
  view.is_provisional = disk.layout_version < core::agreed_config_version;
  view.agreed = disk.agreed;
  const bool is_usable = view.layout && !name_in(*view.layout, host.index).empty();
  view.daemons = !process.wants_daemons      ? (is_usable ? Daemons::stopped : Daemons::excluded)
                 : process.has_left          ? Daemons::excluded
                 : process.partition.empty() ? Daemons::starting
                                             : Daemons::running;
  process.holdings = {};
  if (view.daemons == Daemons::running) {
    view.node = process.node;
    // One of two nodes that starts alone runs the addresses, but has no quorum to change anything.
    view.is_quorate = process.is_quorate && process.has_seen_all;
    view.is_dc = process.partition.front() == host.index;
    for (const auto i : process.partition) {
      const auto& member = *hosts[i].process;
      view.members.push_back(member.node);
      if (member.announcement) view.announcements[member.node] = *member.announcement;
      if (i != host.index) process.holdings.on_members.insert(member.running.begin(), member.running.end());
    }
  }
  if (view.members != process.view.members || view.announcements != process.view.announcements)
    process.last_change = now;
  process.view = std::move(view);
  process.holdings.addresses = virtual_ips(process.input.version);
  std::ranges::copy(virtual_ips(disk.agreed), std::back_inserter(process.holdings.addresses));
  process.holdings.hosts = core::listed_hosts(process.input.version->layout, process.view);
  for (auto& listed : process.holdings.hosts) listed.is_self = is_own(listed.addresses.front(), host.index);
}

void World::probe(Host& host) {
  auto& process = *host.process;
  process.holdings.local = process.running;
  bool has_answer = false;
  auto verdict = process.conflicts.step(process.holdings, now);
  for (const auto& probe : verdict.probes)
    for (const auto& other : hosts) {
      const bool is_asked = &other != &host && other.has_power && other.segment == host.segment &&
                            probe.receiver.value_or(mac_of(other)) == mac_of(other);
      const bool answers =
          has_address(other, probe.target) || (is_own(probe.target, other.index) && bug_ != Bug::rivals_anonymous);
      if (is_asked && answers && process.conflicts.on_answer(probe.target, mac_of(other), now)) has_answer = true;
    }
  if (has_answer) verdict = process.conflicts.step(process.holdings, now);
  if (process.taken != verdict.taken)
    trace(fmt::format("h{} finds {} addresses taken", host.index, verdict.taken.size()));
  process.has_probed = verdict.is_complete;
  process.taken = std::move(verdict.taken);
  process.next_probe = verdict.deadline;
}

void World::decide(Host& host) {
  auto& process = *host.process;
  process.view.is_any_taken = !process.taken.empty();
  process.decision = process.agreement.step(process.view, now);
  const auto& decision = process.decision;
  if (decision.record) host.disk.record = *decision.record;
  if (process.view.daemons == Daemons::running) process.announcement = decision.announcement;
  const auto& own = process.input.version->layout;
  for (const auto& [name, beacon] : decision.beacons)
    for (auto& other : hosts) {
      if (!other.process || !other.process->decision.needs_beacons || name != name_in(own, other.index)) continue;
      const auto& theirs = other.process->input.version->layout;
      const auto sender = name_in(theirs, host.index);
      if (!sender.empty() && other.segment == host.segment && other.zone == host.zone && own.port == theirs.port &&
          other.process->input.key == process.input.key && bug_ != Bug::no_beacons && !rng_.chance(1, 20) &&
          theirs.nodes.at(sender).front() == own.nodes.at(name_in(own, host.index)).front())
        other.process->agreement.on_beacon(sender, beacon, now);
    }
  perform(host, decision);
  const bool is_soon = decision.is_busy || now < process.last_change + 3s;
  process.next_turn = now + (decision.action != Action::none ? tick_time : is_soon ? 200ms : 1s);
}

void World::perform(Host& host, const core::Decision& decision) {
  auto& process = *host.process;
  auto& disk = host.disk;
  if (decision.action == Action::none) return;
  trace(fmt::format("h{} performs action {}", host.index, static_cast<int>(decision.action)));
  if (decision.action == Action::start) {
    process.wants_daemons = true;
    process.has_left = process.has_seen_all = false;
    process.node = name_in(*disk.layout, host.index);
    process.daemons_ready = now + std::chrono::milliseconds(rng_.between(100, 1500));
  } else if (decision.action == Action::stop) {
    if (std::exchange(process.wants_daemons, false))
      process.daemons_gone = now + std::chrono::milliseconds(rng_.between(100, 1500));
    process.announcement.reset();
  } else if (decision.action == Action::reset || decision.action == Action::reset_all) {
    resets += disk.layout ? 1U : 0U;
    const auto& version = process.input.version;
    if (bug_ != Bug::reset_keeps_layout || !disk.layout) disk.layout = version->layout;
    disk.layout_version = core::first_config_version(version->layout);
    disk.agreed = version;
    disk.lineage = 0;
    disk.epoch = decision.action == Action::reset ? disk.epoch + 2 : 2;
    disk.key = process.input.key;
  } else if (rng_.chance(1, 10)) {
    trace("the request fails");
  } else if (decision.file) {
    const auto version = core::version_of(*decision.file);
    for (const auto i : process.partition) hosts[i].disk.agreed = version, ++hosts[i].disk.epoch;
  } else if (decision.layout) {
    change_layout(host, *decision.layout);
  }
}

void World::change_layout(Host& host, const core::Layout& layout) {
  auto next = layout;
  if (bug_ == Bug::votes_for_all) next.without_vote.clear();
  const auto members = host.process->partition;
  // The membership daemon refuses such a change.
  if (!has_quorum(next, members)) return;
  if (name_in(next, host.index) != host.process->node) fail("a node proposes its own removal");
  auto staying = members;
  std::erase_if(staying, [&](std::size_t i) { return !next.nodes.contains(hosts[i].process->node); });
  if (!has_quorum(*host.disk.layout, staying)) fail("the nodes that are removed take the quorum with them");
  const auto version = std::max(host.disk.layout_version + 1, core::agreed_config_version);
  for (const auto i : members)
    if (is_in_ring(hosts[i])) adopt_layout(hosts[i], next, version);
}

}  // namespace relevo::sim::run
