// Decides which callbacks of libcpg an event causes, and in which order.
#include "membership/corosync/group_translator.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "membership/corosync/fragments.hpp"

namespace relevo::corosync {

void GroupTranslator::on_quorum(const QuorumView& view) {
  // The first ring is the state that the daemon sends to a new connection, and not a change.
  const bool is_first = !rings_.ring();
  if (!rings_.on_quorum(view) || (is_first && pids_.empty())) return;
  // After a node has failed, DLM waits for a later ring. It would wait forever if the ring came before the change.
  owes_ring_ = true;
  if (pids_.empty()) report_ring();
}

void GroupTranslator::report_ring() {
  owes_ring_ = false;
  if (const auto& ring = rings_.ring()) queue_.push_back({RingChange{ring->ring, ring->members}});
}

GroupChange GroupTranslator::change_to(const ipc::GroupView& view) const {
  GroupChange change{view.group, {}, {}, {}};
  for (std::size_t i = 0; i < view.members.size(); ++i) {
    const Process process{view.members[i].node, view.pids[i]};
    change.members.push_back(process);
    if (std::ranges::find(view.joined, view.members[i]) != view.joined.end())
      change.joined.push_back({process, static_cast<groups::Reason>(view.join_reason)});
  }
  // A departure names only the connection, so its process ID comes from the previous view.
  for (const auto& [member, reason] : view.left)
    if (const auto known = pids_.find(member); known != pids_.end())
      change.left.push_back({{member.node, known->second}, static_cast<groups::Reason>(reason)});
  // The lists have the same order as with Corosync.
  std::ranges::sort(change.members);
  std::ranges::sort(change.joined, std::greater(), &Change::process);
  std::ranges::sort(change.left, {}, &Change::process);
  return change;
}

void GroupTranslator::on_view(const ipc::GroupView& view) {
  auto change = change_to(view);
  pids_.clear();
  if (std::ranges::find(view.members, self_) != view.members.end())
    for (std::size_t i = 0; i < view.members.size(); ++i) pids_[view.members[i]] = view.pids[i];
  for (auto next = incomplete_.begin(); next != incomplete_.end();)
    if (const auto sender = (next++)->first; !pids_.contains(sender)) discard_incomplete(sender);
  if (!change.joined.empty()) reserve_places();
  // Every ring gives a view of every group, but each callback starts a recovery of DLM.
  if (!change.joined.empty() || !change.left.empty()) queue_.push_back({std::move(change)});
  if (owes_ring_ || (owes_first_ring_ && rings_.ring())) {
    owes_first_ring_ = false;
    report_ring();
  }
}

// A new member has missed the first fragments of the incomplete messages, so it never gets those messages. The other
// members must therefore get them before its join. All later events wait behind the reserved places.
void GroupTranslator::reserve_places() {
  for (auto& [sender, message] : incomplete_)
    if (!std::exchange(message.has_place, true)) queue_.push_back({std::nullopt, sender});
}

std::deque<GroupTranslator::Place>::iterator GroupTranslator::place_of(ipc::GroupMember sender) {
  return std::ranges::find_if(queue_, [&](const Place& place) { return !place.event && place.reserved_by == sender; });
}

void GroupTranslator::discard_incomplete(ipc::GroupMember sender) {
  const auto message = incomplete_.extract(sender);
  if (!message.empty() && message.mapped().has_place) queue_.erase(place_of(sender));
}

void GroupTranslator::on_message(const ipc::GroupMessage& message) {
  const auto sender = pids_.find(message.from);
  if (sender == pids_.end() || message.payload.empty()) return;
  const auto flags = message.payload.front();
  const auto data = message.payload.subspan(1);
  if ((flags & first_fragment) != 0) {
    discard_incomplete(message.from);
    incomplete_.try_emplace(message.from);
  }
  const auto found = incomplete_.find(message.from);
  if (found == incomplete_.end()) return;  // The message began before this member joined.
  auto& incomplete = found->second;
  if (incomplete.data.size() + data.size() > max_message) return discard_incomplete(message.from);
  incomplete.data.insert(incomplete.data.end(), data.begin(), data.end());
  if ((flags & last_fragment) == 0) return;
  message_bytes_ += incomplete.data.size();
  auto& place = incomplete.has_place ? *place_of(message.from) : queue_.emplace_back();
  place.event = Message{message.group, {message.from.node, sender->second}, std::move(incomplete.data)};
  incomplete_.erase(found);
}

std::optional<GroupEvent> GroupTranslator::pop() {
  if (!has_event()) return std::nullopt;
  auto event = std::move(queue_.front().event);
  queue_.pop_front();
  if (const auto* message = event ? std::get_if<Message>(&*event) : nullptr) message_bytes_ -= message->data.size();
  return event;
}

}  // namespace relevo::corosync
