// The entry of a step and the inputs that come from the network and the clock.
#include "membership/stack/stack.hpp"

#include <algorithm>
#include <initializer_list>

#include "common/message/codes/quorum.hpp"
#include "membership/stack/impl.hpp"

namespace relevo::stack {

namespace {
std::optional<Instant> earliest(std::initializer_list<std::optional<Instant>> deadlines) {
  std::optional<Instant> first;
  for (const auto& due : deadlines)
    if (due && (!first || *due < *first)) first = due;
  return first;
}
}  // namespace

Stack::Stack(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Stack::~Stack() = default;

Output Stack::step(const Input& input, Instant now) {
  auto& impl = *impl_;
  const bool starting = std::holds_alternative<Start>(input);
  const bool in_order = starting ? impl.phase == Impl::Phase::created : impl.phase == Impl::Phase::running;
  if (!in_order) return impl.phase == Impl::Phase::left ? turned_away(input) : Output{};
  if (impl.witness) impl.witness->on_pause(now - impl.step_time, now);
  impl.step_time = now;
  const bool routine = std::holds_alternative<Datagram>(input) || std::holds_alternative<Tick>(input);
  if (!routine) impl.stirred = true;
  std::visit([&](const auto& in) { impl.on(in, now); }, input);
  const auto due = impl.deadline_above();
  if (impl.stirred || (due && *due <= now)) impl.drive(now);
  impl.submit_outgoing(now);
  impl.drive_life_watch(now);
  return std::exchange(impl.out, {});
}

/// What stands above the ring. It moves when something was delivered, asked or lost, or at a time that it named: an idle node
/// wakes up for signs of life alone, and then this would be most of its work.
void Stack::Impl::drive(Instant now) {
  stirred = false;
  drive_admission(now);
  drive_reload(now);
  drive_timers(now);
  drive_quorum(now);
  drive_standing(now);
  drive_device(now);
  drive_keys(now);
  driven_until = ask_deadline_above();
}

std::optional<Instant> Stack::Impl::ask_deadline_above() const {
  return earliest({quorum.next_deadline(), agreement.next_deadline(), keys.next_deadline(), sync_held_until,
                   device_client() != nullptr ? device_client()->next_deadline() : std::nullopt});
}

std::optional<Instant> Stack::Impl::deadline_above() const { return stirred ? ask_deadline_above() : driven_until; }

std::optional<Instant> Stack::next_deadline() const {
  if (impl_->phase != Impl::Phase::running) return std::nullopt;
  return earliest({impl_->links.next_deadline(), impl_->ring.next_deadline(), impl_->life.next_deadline(),
                   impl_->deadline_above()});
}

Status Stack::status() const { return impl_->status(); }
bool Stack::has_ring() const { return impl_->phase == Impl::Phase::running && impl_->ring.is_operational(); }
std::uint64_t Stack::greatest_ring_seq() const { return impl_->ring.greatest_seq(); }

std::optional<std::string> Stack::broken_invariant() const { return impl_->ring.broken_invariant(); }

void Stack::Impl::on(const Start& input, Instant now) {
  auto started = ring.step(totem::Start{self, input.stored_ring_seq, input.floor}, now);
  if (started.refused) {
    out.refused = std::move(started.refused);
    return;
  }
  phase = Phase::running;
  configure_witness(now);
  if (witness) quorum.set_witness(witness->view(), witness->obstacle());
  take(std::move(started));
  take(links.start(now), now);
}

void Stack::Impl::on(const Datagram& input, Instant now) { take(links.datagram(input.link, input.from, input.bytes, now), now); }

void Stack::Impl::on(const Tick&, Instant now) {
  // Verdicts first: a ring that knows who is gone does not wait for its own, longer time-outs.
  take(links.tick(now), now);
  take(ring.step(totem::Tick{}, now));
}

void Stack::Impl::on(const Leave&, Instant now) {
  take(ring.step(totem::Leave{}, now));
  phase = Phase::left;
}

namespace {
/// The last ring is nothing to a node that has left it.
void leave_out(Status& status) {
  status.members.clear();
  auto& quorum = status.quorum;
  quorum.quorate = quorum.in_doubt = quorum.device_vote = quorum.device_pending = false;
  quorum.total_votes = 0;
  quorum.members.clear();
  quorum.votes.clear();
  quorum.set_reason(msg::quorum::not_quorate(msg::quorum::node_left()));
}
}  // namespace

Status Stack::Impl::status() const {
  Status s;
  s.self = self;
  s.incarnation = incarnation;
  const auto view = ring.view();
  s.ring = view.ring;
  s.state = phase == Phase::created ? "starting" : phase == Phase::left ? "left" : view.state;
  if (regular) s.members = regular->members;
  s.synced = groups.is_synced();
  s.level = level;
  s.quorum = quorum.view();
  if (phase == Phase::left) leave_out(s);
  s.configuration = agreement.view();
  s.keys = keys.status();
  if (witness) s.witness = witness->summary(step_time);
  for (const auto& peer : links.peers()) {
    PeerStatus p{peer.node, peer.up, peer.incarnation, link_status(peer)};
    s.peers.push_back(std::move(p));
  }
  auto& c = s.counters;
  count_links(c);
  count_ring(c, view);
  count_groups(c);
  return s;
}

}  // namespace relevo::stack
