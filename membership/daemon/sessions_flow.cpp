// What has to wait in the sessions: requests until the ring takes them, events until their program reads them.
#include <algorithm>
#include <utility>

#include "common/message/codes/membership.hpp"
#include "membership/client/convert.hpp"
#include "membership/daemon/session.hpp"

namespace relevo::membership {
namespace {

using Type = ipc::MembershipFrame;

/// Who asks, for which group, with which tag: to find the answer that belongs to a request.
struct Subject {
  stack::ClientId client = 0;
  std::string_view group;
  std::uint64_t tag = 0;
  bool operator==(const Subject&) const = default;
};

Subject subject_of(const stack::Input& input) {
  if (const auto* m = std::get_if<stack::ClientMulticast>(&input)) return {m->client, m->group, m->tag};
  if (const auto* j = std::get_if<stack::ClientJoin>(&input)) return {j->client, j->group, 0};
  if (const auto* l = std::get_if<stack::ClientLeave>(&input)) return {l->client, l->group, 0};
  return {};
}

constexpr std::size_t soft_limit = std::size_t{2} << 20;

/// From here on the node waits for a reader. A program that reads its own flood stays about the soft limit, where its
/// requests wait for it: only what others send gets so far past it, and only that can be slowed down by waiting.
constexpr std::size_t pause_limit = 2 * soft_limit;

/// Who leaves so much unread is not read either: a program that sends without end finds its own queue full, and comes to
/// read before it would be cut off.
bool is_behind(const io::Connection& connection) { return connection.queued() > soft_limit; }

}  // namespace

void Sessions::on_frame(Id id, const io::Frame& frame) {
  const auto found = sessions_.find(id);
  if (found == sessions_.end()) return;
  auto& session = *found->second;
  ++session.facts.requests;
  if (session.silence) session.silence->on_heartbeat();
  if (!session.postponed.empty() || is_behind(*session.connection)) return postpone(id, session, frame);
  if (auto taken = take(id, frame); !taken) end(id, taken.error().reason);
}

/// Also a question: thousands of them fit into what was read at once, and each answer may be long.
void Sessions::postpone(Id id, Session& session, const io::Frame& frame) {
  session.postponed.push_back({frame.type, Bytes(frame.payload.begin(), frame.payload.end())});
  if (session.postponed.size() > 1) return;
  session.connection->pause_reading(true);
  session.connection->on_drained(soft_limit, [this, id] { take_postponed(id); });
}

void Sessions::take_postponed(Id id) {
  constexpr Duration longest_turn = 1ms;
  const auto until = loop_->now() + longest_turn;
  for (auto found = sessions_.find(id); found != sessions_.end(); found = sessions_.find(id)) {
    auto& session = *found->second;
    if (is_behind(*session.connection)) return session.connection->on_drained(soft_limit, [this, id] { take_postponed(id); });
    if (session.postponed.empty()) {
      session.connection->pause_reading(!session.held.empty());
      if (!session.held.empty()) retry();  // a ring of one node may have nothing else that would do it
      return;
    }
    if (loop_->now() >= until) return session.connection->on_drained(soft_limit, [this, id] { take_postponed(id); });
    const auto frame = std::move(session.postponed.front());
    session.postponed.pop_front();
    if (auto taken = take(id, {frame.type, frame.payload}); !taken) return end(id, taken.error().reason);
  }
}

// A request that the ring cannot take now stays here, and all later ones of the program behind it, so that their order
// is kept. Reading pauses: the program's own queue fills, and its library tells it to try again.
void Sessions::request(Id id, stack::Input input) {
  const auto found = sessions_.find(id);
  if (found == sessions_.end()) return;
  auto& session = *found->second;
  if (session.held.empty() && !still_ && offer(id, input)) return;
  ++session.facts.refusals;
  session.held.emplace_back(std::move(input));
  session.connection->pause_reading(true);
}

bool Sessions::offer(Id, const stack::Input& input) {
  offered_ = &input;
  refused_ = false;
  hooks_.step(input);
  offered_ = nullptr;
  return !refused_;
}

bool Sessions::is_refusal_of_offer(const stack::ClientEvent& event) {
  const auto* rejected = std::get_if<stack::Rejected>(&event.body);
  if (rejected == nullptr || offered_ == nullptr || rejected->error.kind != ErrorKind::try_again) return false;
  const auto subject = subject_of(*offered_);
  return event.clients.size() == 1 && subject == Subject{event.clients[0], rejected->group, rejected->tag};
}

/// The first of what is held is offered, or its flush answered. False when it must wait on.
bool Sessions::retry_one(Id id, Session& session) {
  if (const auto* number = std::get_if<std::uint32_t>(&session.held.front())) {
    send(id, Type::flushed, ipc::encode(ipc::NumberedRequest{*number, {}}));
  } else if (!offer(id, std::get<stack::Input>(session.held.front()))) {
    return false;
  }
  session.held.pop_front();
  session.connection->pause_reading(!session.held.empty() || !session.postponed.empty());
  return true;
}

// One request of each program a round, and the next time the round begins behind who was served last: where the ring
// takes little, everybody gets a share of it.
void Sessions::retry() {
  std::vector<Id> waiting;
  for (const auto& [id, session] : sessions_) {
    while (!session->pings.empty() && hooks_.has_ring()) {
      send(id, Type::pong, ipc::encode(ipc::NumberedRequest{session->pings.front(), {}}));
      session->pings.pop_front();
    }
    if (session->held.empty()) continue;
    if (!is_behind(*session->connection)) waiting.push_back(id);
    else if (session->postponed.empty()) session->connection->on_drained(soft_limit, [this] { retry(); });
  }
  if (still_) return;
  std::rotate(waiting.begin(), std::upper_bound(waiting.begin(), waiting.end(), served_last_), waiting.end());
  while (!waiting.empty()) {
    std::vector<Id> more;
    for (const auto id : waiting) {
      const auto found = sessions_.find(id);
      if (found == sessions_.end()) continue;
      if (!retry_one(id, *found->second)) return;
      served_last_ = id;
      if (!found->second->held.empty()) more.push_back(id);
    }
    waiting = std::move(more);
  }
}

void Sessions::on_flush(Id id, std::uint32_t number) {
  auto& session = *sessions_.at(id);
  if (session.held.empty()) return send(id, Type::flushed, ipc::encode(ipc::NumberedRequest{number, {}}));
  session.held.emplace_back(number);
}

/// Small queues are not worth a place: 0 takes the program out.
void Sessions::count_unread(Id id, std::size_t bytes) {
  constexpr std::size_t worth_counting = std::size_t{64} << 10;
  if (bytes < worth_counting && unread_.empty()) return;
  auto found = unread_.find(id);
  if (found == unread_.end()) {
    if (bytes < worth_counting) return;
    found = unread_.emplace(id, 0).first;
  }
  unread_of_all_ = unread_of_all_ - found->second + bytes;
  found->second = bytes;
  if (bytes >= worth_counting) return;
  unread_of_all_ -= bytes;
  unread_.erase(found);
}

/// Who lets too much wait is noted here and ended from the loop: the core is in the middle of a step now.
void Sessions::watch_unread(Id id, Session& session) {
  const auto unread = session.connection->queued();
  count_unread(id, unread);
  if (unread <= max_unread && unread_of_all_ <= max_unread_of_all) return;
  const bool is_on_its_way = !slow_.empty();
  const auto is_too_slow = [this](Id which) {
    slow_[which] = msg::membership::client_not_reading(unread_.at(which));
    count_unread(which, 0);
  };
  if (unread > max_unread) is_too_slow(id);
  // Some may have read since they were counted.
  if (unread_of_all_ > max_unread_of_all)
    for (const auto& [other, waits] : std::map(unread_)) count_unread(other, sessions_.at(other)->connection->queued());
  while (unread_of_all_ > max_unread_of_all)
    is_too_slow(std::ranges::max_element(unread_, {}, [](const auto& it) { return it.second; })->first);
  if (slow_.empty() || is_on_its_way) return;
  loop_->post([this, alive = std::weak_ptr<bool>(alive_)] {
    if (!alive.expired()) end_slow();
  });
}

Duration Sessions::breath(Duration most) {
  constexpr Duration patience = 200ms;
  Duration longest{};
  for (const auto& [id, counted] : unread_) {
    auto& session = *sessions_.at(id);
    const auto bytes = session.connection->queued();
    const auto taken = session.connection->taken();
    if (taken != std::exchange(session.taken_before, taken)) session.in_vain = {};
    if (bytes <= pause_limit || session.in_vain >= patience) continue;
    const auto share = most * static_cast<std::int64_t>(bytes / 1024) / static_cast<std::int64_t>(max_unread / 1024);
    const auto pause = std::min({most, patience - session.in_vain, share});
    session.in_vain += pause;
    longest = std::max(longest, pause);
  }
  return longest;
}

/// Whoever is ended has 2 s to read why, and what it had not read of its last event takes memory for so long: of many at once
/// not everybody is told.
bool Sessions::may_linger(const Session& session) {
  constexpr std::size_t at_once = 32, little = std::size_t{64} << 10;
  const auto now = loop_->now();
  while (!lingering_.empty() && now - lingering_.front() > 2s) lingering_.pop_front();
  if (session.connection->queued() < little) return true;
  if (lingering_.size() >= at_once) return false;
  lingering_.push_back(now);
  return true;
}

void Sessions::end_slow() {
  for (const auto& [id, reason] : std::exchange(slow_, {})) end(id, reason);
}

}  // namespace relevo::membership
