// The hello round. Every member runs the same code over the same ordered messages and so chooses the same image.
#include "resmgr/controller/sync/sync.hpp"

#include <algorithm>
#include <tuple>

namespace relevo::controller {

void SyncRound::restart(const std::vector<groups::Member>& members, Instant now) {
  active_ = true;
  members_ = members;
  details_.clear();
  hellos_.clear();
  mute_.clear();
  kept_.clear();
  since_ = now;
}

void SyncRound::depart(const groups::Member& member) {
  std::erase(members_, member);
  details_.erase(member);
  hellos_.erase(member);
  mute_.erase(member);
}

bool SyncRound::hear(const groups::Member& from, Hello& hello) {
  if (sends_details(hello.instance)) {
    const auto details = details_.extract(from);
    // Its details went with the round before this one: it will speak again for this one.
    if (details.empty()) return true;
    hello.details = details.mapped();
  }
  if (mute_.contains(from)) return false;
  take(from, hello);
  return true;
}

void SyncRound::take(const groups::Member& from, Hello hello) {
  const bool is_member = std::find(members_.begin(), members_.end(), from) != members_.end();
  if (active_ && is_member) hellos_.insert_or_assign(from, std::move(hello));
}

void SyncRound::give_up(const GiveUp& message) {
  if (!active_ || message.members != members_) return;
  const auto slow = laggards();
  for (const auto& member : message.mute)
    if (std::find(slow.begin(), slow.end(), member) != slow.end()) leave_out(member);
}

bool SyncRound::is_complete() const {
  if (!active_ || hellos_.empty()) return false;
  return std::all_of(members_.begin(), members_.end(),
                     [this](const auto& m) { return hellos_.contains(m) || mute_.contains(m); });
}

std::vector<groups::Member> SyncRound::older_members() const {
  std::vector<groups::Member> older;
  for (const auto& [member, hello] : hellos_)
    if (hello.details.level < oldest_level) older.push_back(member);
  return older;
}

void SyncRound::leave_out(const groups::Member& member) {
  mute_.insert(member);
  hellos_.erase(member);
}

std::optional<groups::Member> SyncRound::chosen() const {
  const auto rank = [&](const auto& entry) {
    const Hello& h = entry.second;
    const cib::Version configuration{h.version.admin_epoch, h.version.epoch, 0};
    const bool has_unranked = h.version.num_updates == unranked_changes_mark;
    return std::tuple(h.lineage, configuration, h.details.has_called_device, has_unranked, h.details.established,
                      h.version.num_updates);
  };
  std::optional<groups::Member> best;
  for (auto h = hellos_.begin(), top = hellos_.end(); h != hellos_.end(); ++h) {
    if (!h->second.details.has_copy || (top != hellos_.end() && rank(*h) <= rank(*top))) continue;
    top = h;
    best = h->first;
  }
  return best;
}

std::vector<groups::Member> SyncRound::laggards() const {
  std::vector<groups::Member> slow;
  for (const auto& member : members_)
    if (!hellos_.contains(member) && !mute_.contains(member)) slow.push_back(member);
  // All have spoken and still nothing came: the chosen one sleeps.
  if (slow.empty() && chosen()) slow.push_back(*chosen());
  return slow;
}

}  // namespace relevo::controller
