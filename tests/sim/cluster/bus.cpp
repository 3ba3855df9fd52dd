// Rings and deliveries. At a change of rings the members that go together deliver the same messages of the old ring:
// those that any of them had delivered before the transitional configuration, the rest of what any has after it.
#include "tests/sim/cluster/bus.hpp"

#include <algorithm>

namespace relevo::sim {

Bus::Bus(std::size_t nodes, bool arbiter, Rng rng) : arbiter_(arbiter), rng_(rng) {
  for (std::uint32_t i = 1; i <= nodes; ++i) daemons_[NodeId(i)].id = NodeId(i);
}

void Bus::start(NodeId id) {
  at(id).up = true;
  at(id).paused = false;  // the host may have been reset during a pause in which no daemon ran
  reform({id});
}

void Bus::kill(NodeId id) {
  auto& daemon = at(id);
  if (daemon.ring) daemon.ring->frozen = true;
  ++holds_;
  ++changes_;
  const bool client_paused = daemon.client_paused, reaches_arbiter = daemon.reaches_arbiter;
  const auto solitude = daemon.solitude;
  daemon = {};
  daemon.id = id;
  daemon.solitude = solitude;
  daemon.client_paused = client_paused;
  daemon.reaches_arbiter = reaches_arbiter;
}

void Bus::pause(NodeId id) {
  at(id).paused = true;
  freeze(id);
  ++holds_;
}

void Bus::resume(NodeId id, bool vote_expired) {
  auto& daemon = at(id);
  daemon.paused = false;
  if (!arbiter_ || !vote_expired || !daemon.up) return;
  daemon.quorum = count(daemon, {id});
  daemon.lost_quorum_in = daemon.ring->id;
  hand(daemon, daemon.quorum);
}

void Bus::set_client_paused(NodeId id, bool paused) {
  at(id).client_paused = paused;
  ++changes_;
}

void Bus::add_node(NodeId id) {
  daemons_[id].id = id;
  reload_node_list();
}

void Bus::remove_node(NodeId id) {
  daemons_.erase(id);
  reload_node_list();
}

/// The change has one place in the total order, so all daemons first deliver what has been sent.
void Bus::reload_node_list() {
  for (auto& [id, daemon] : daemons_) {
    if (!daemon.up) continue;
    daemon.ring->received[id] = daemon.ring->log.size();
    while (daemon.delivered < daemon.ring->log.size()) deliver(daemon);
    if (daemon.client) tell_node_list(daemon);
    set_quorum(daemon, daemon.ring->members, false);
  }
}

void Bus::tell_node_list(BusDaemon& daemon) {
  controller::Connected welcome;
  welcome.local = daemon.id;
  welcome.client = daemon.client->client;
  for (const auto& [node, other] : daemons_) welcome.nodes.push_back({node, "n" + std::to_string(node.value)});
  hand(daemon, std::move(welcome));
}

void Bus::freeze(NodeId id) {
  if (at(id).ring) at(id).ring->frozen = true;
}

Member Bus::connect(NodeId id) {
  auto& daemon = at(id);
  daemon.client = Member{id, ++last_client_};
  daemon.inbox.clear();
  tell_node_list(daemon);
  hand(daemon, Configuration{Configuration::Kind::regular, daemon.ring->id, daemon.ring->members});
  hand(daemon, daemon.quorum);
  if ((arbiter_ || daemon.witness) && daemon.lost_quorum_in != daemon.ring->id) hand(daemon, controller::QuorumKept{});
  return *daemon.client;
}

void Bus::disconnect(NodeId id) {
  auto& daemon = at(id);
  if (!daemon.client) return;
  ++changes_;
  daemon.outbox.push_back(Leave{{*daemon.client, groups::Reason::process_down}});
  daemon.client.reset();
  daemon.inbox.clear();
}

void Bus::hand(BusDaemon& daemon, controller::Input input) {
  if (on_quorum_ && std::holds_alternative<QuorumView>(input)) on_quorum_(daemon.id);
  if (daemon.client) daemon.inbox.push_back({std::move(input), daemon.ring->id, 0, false, 0});
}

void Bus::tell_view(BusDaemon& daemon, std::vector<Member> joined, std::vector<groups::Departure> left) {
  ++changes_;
  if (!daemon.client || !daemon.group.contains(*daemon.client)) return;
  groups::GroupView view;
  view.group = controller::group_name;
  view.ring = daemon.ring->id;
  view.members.assign(daemon.group.begin(), daemon.group.end());
  view.joined = std::move(joined);
  view.left = std::move(left);
  hand(daemon, std::move(view));
}

void Bus::deliver_entry(BusDaemon& daemon, const Entry& entry, std::size_t place) {
  if (const auto* join = std::get_if<Join>(&entry)) {
    if (daemon.group.insert(join->member).second) tell_view(daemon, {join->member}, {});
  } else if (const auto* leave = std::get_if<Leave>(&entry)) {
    if (daemon.group.erase(leave->departure.member) > 0) tell_view(daemon, {}, {leave->departure});
  } else if (const auto* vote = std::get_if<Vote>(&entry)) {
    if (daemon.parting != 0) return;  // it was for a ring that is no more
    ++changes_;
    if (vote->yes) daemon.vote_tenure = vote->tenure;
    take_vote(daemon, vote->yes);
    hand(daemon, daemon.quorum);
  } else if (const auto* control = std::get_if<Control>(&entry)) {
    control->deliver(daemon);
    publish_quorum(daemon);
  } else if (daemon.client && daemon.group.contains(*daemon.client)) {
    daemon.inbox.push_back({std::get<groups::GroupMessage>(entry), daemon.ring->id, place, true, daemon.parting});
  }
}

bool Bus::may_deliver(const BusDaemon& daemon) const {
  const auto& ring = *daemon.ring;
  if (daemon.delivered >= ring.received.at(daemon.id)) return false;
  const auto* message = std::get_if<groups::GroupMessage>(&ring.log[daemon.delivered]);
  const auto* control = std::get_if<Control>(&ring.log[daemon.delivered]);
  const auto is_safe = [](const auto* entry) { return entry != nullptr && entry->guarantee == groups::Guarantee::safe; };
  if (!is_safe(message) && !is_safe(control)) return true;
  return std::all_of(ring.received.begin(), ring.received.end(),
                     [&](const auto& r) { return r.second > daemon.delivered; });
}

void Bus::deliver(BusDaemon& daemon) {
  const auto place = daemon.delivered++;
  deliver_entry(daemon, daemon.ring->log[place], place);
  if (daemon.witness && daemon.parting == 0 && !std::holds_alternative<groups::GroupMessage>(daemon.ring->log[place]))
    on_witness_event_(daemon.id);
}

void Bus::turn(Ring& ring) {
  if (ring.frozen) return;
  // The token visits one member; what it has to say gets its place.
  const auto holder = ring.members[rng_.below(ring.members.size())];
  auto& daemon = at(holder);
  for (auto& entry : daemon.outbox) ring.log.push_back(std::move(entry));
  daemon.outbox.clear();
  ring.received[holder] = ring.log.size();
  for (const auto id : ring.members) {
    auto& received = ring.received[id];
    received += rng_.below(ring.log.size() - received + 1);
  }
  for (const auto id : ring.members)
    for (auto n = rng_.below(6); n > 0 && may_deliver(at(id)); --n) deliver(at(id));
}

void Bus::turn() {
  for (auto& [id, daemon] : daemons_)
    if (daemon.up && daemon.ring->members.front() == id) turn(*daemon.ring);
  if (arbiter_) arbitrate();
}

bool Bus::is_quiet() const {
  for (const auto& [id, daemon] : daemons_) {
    if (!daemon.inbox.empty() && !daemon.paused && !daemon.client_paused) return false;
    if (!daemon.up || daemon.ring->frozen) continue;
    if (!daemon.outbox.empty() || daemon.delivered < daemon.ring->log.size()) return false;
  }
  return !arbiter_ || (undecided().empty() && majority_with_wrong_vote() == nullptr);
}

void Bus::leave_ring(const std::vector<NodeId>& together, const Ring& old) {
  std::size_t before = 0;
  std::size_t all = 0;
  for (const auto id : together) {
    before = std::max(before, at(id).delivered);
    all = std::max(all, old.received.at(id));
  }
  ++last_parting_;
  for (const auto id : together) {
    auto& daemon = at(id);
    while (daemon.delivered < before) deliver(daemon);
    daemon.parting = last_parting_;
    hand(daemon, Configuration{Configuration::Kind::transitional, old.id, together});
    set_quorum(daemon, together, true);
    while (daemon.delivered < all) deliver(daemon);
  }
}

void Bus::reform(const std::vector<NodeId>& members) {
  std::map<RingId, std::vector<NodeId>> by_ring;
  for (const auto id : members)
    if (at(id).ring) by_ring[at(id).ring->id].push_back(id);
  for (const auto& [id, together] : by_ring) leave_ring(together, *at(together.front()).ring);
  auto ring = std::make_shared<Ring>();
  ring->id = {members.front(), last_seq_ += 4};
  ring->members = members;
  std::set<Member> everyone;
  for (const auto id : members)
    for (const auto& m : at(id).group)
      if (m.node == id) everyone.insert(m);
  for (const auto id : members) {
    auto& daemon = at(id);
    const auto together = daemon.ring ? by_ring[daemon.ring->id] : std::vector<NodeId>{id};
    ring->received[id] = 0;
    daemon.ring = ring;
    daemon.delivered = 0;
    daemon.parting = 0;
    daemon.solitude = members.size() > 1 ? 0 : daemon.solitude != 0 ? daemon.solitude : ring->id.seq;
    hand(daemon, Configuration{Configuration::Kind::regular, ring->id, members});
    std::vector<groups::Departure> left;
    for (const auto& m : daemon.group)
      if (std::find(together.begin(), together.end(), m.node) == together.end())
        left.push_back({m, groups::Reason::node_down});
    for (const auto& gone : left) daemon.group.erase(gone.member);
    if (!left.empty()) tell_view(daemon, {}, left);
    // As in the real daemon, the quorum of a new ring comes after the departures and before the arrivals.
    set_quorum(daemon, members, false);
    std::vector<Member> joined;
    for (const auto& m : everyone)
      if (daemon.group.insert(m).second) joined.push_back(m);
    if (!joined.empty()) tell_view(daemon, joined, {});
    if (daemon.witness) on_witness_event_(id);
  }
}

}  // namespace relevo::sim
