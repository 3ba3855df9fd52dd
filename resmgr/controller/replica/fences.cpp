// Maintains the replicated list of fences: numbering, lookup, cancellation and the size limit.
#include "resmgr/controller/replica/fences.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::controller {
namespace {

constexpr std::size_t max_fence_entries = 500;

/// Returns whether the entry is pending.
bool is_entry_pending(const FenceEntry& entry) { return entry.record.state == model::FenceState::pending; }

}  // namespace

std::string fence_key(std::uint64_t number, std::uint64_t instance) {
  return fmt::format("fence:{}:{:x}", number, instance);
}

std::optional<std::uint64_t> fence_number(std::string_view key) {
  const auto parts = split(key, ':');
  return parts.size() == 3 && parts[0] == "fence" ? parse_uint(parts[1]) : std::nullopt;
}

FenceEntry& Fences::add(FenceEntry entry, std::uint64_t ring) {
  // After a split, a sync can replace this list with one that lacks some entries. Each new ring starts a higher range,
  // so their numbers are not reused, and an old call or outcome cannot be taken for one of the new fence.
  const auto last = std::max(last_cancelled_, entries_.empty() ? 0 : entries_.back().number);
  entry.number = std::max(last + 1, ring * model::fence_numbers_per_ring);
  if (entries_.size() >= max_fence_entries) {
    const auto oldest = std::find_if_not(entries_.begin(), entries_.end(), is_entry_pending);
    if (oldest != entries_.end()) entries_.erase(oldest);
  }
  return entries_.emplace_back(std::move(entry));
}

FenceEntry* Fences::find(std::uint64_t number) {
  const auto found = std::find_if(entries_.begin(), entries_.end(), [&](const auto& e) { return e.number == number; });
  return found == entries_.end() ? nullptr : &*found;
}

const FenceEntry* Fences::find(std::uint64_t number) const {
  const auto found = std::find_if(entries_.begin(), entries_.end(), [&](const auto& e) { return e.number == number; });
  return found == entries_.end() ? nullptr : &*found;
}

FenceEntry* Fences::pending(const std::string& target) {
  const auto matches = [&](const FenceEntry& e) { return is_entry_pending(e) && e.record.target == target; };
  const auto found = std::find_if(entries_.begin(), entries_.end(), matches);
  return found == entries_.end() ? nullptr : &*found;
}

bool Fences::is_pending(const std::string& target) const {
  const auto* last = newest(target);
  return last != nullptr && is_entry_pending(*last);
}

bool Fences::has_pending() const { return std::any_of(entries_.begin(), entries_.end(), is_entry_pending); }

const FenceEntry* Fences::newest(const std::string& target) const {
  const auto found =
      std::find_if(entries_.rbegin(), entries_.rend(), [&](const auto& e) { return e.record.target == target; });
  return found == entries_.rend() ? nullptr : &*found;
}

void Fences::cancel(std::uint64_t number) {
  std::erase_if(entries_, [&](const FenceEntry& entry) { return entry.number == number; });
  last_cancelled_ = std::max(last_cancelled_, number);
}

bool Fences::has_fenced(const std::string& target, const Incarnation& incarnation, bool has_resources) const {
  return std::any_of(entries_.begin(), entries_.end(), [&](const FenceEntry& entry) {
    if (entry.record.target != target || entry.record.state != model::FenceState::success) return false;
    const auto& fenced_incarnation = entry.fenced_incarnation;
    return (fenced_incarnation.instance != 0 && fenced_incarnation.instance == incarnation.instance) ||
           (has_resources && !fenced_incarnation.boot.empty() && fenced_incarnation.boot == incarnation.boot);
  });
}

void Fences::on_joined(const std::string& target) {
  for (auto& entry : entries_) {
    if (entry.record.target != target) continue;
    entry.departure_pending = false;
    if (is_entry_pending(entry))
      entry.returned = true;
    else
      entry.fenced_incarnation = {};  // the node has been admitted again
  }
}

bool Fences::take_departure_pending(const std::string& target) {
  bool any = false;
  for (auto& entry : entries_)
    if (entry.record.target == target) any = std::exchange(entry.departure_pending, false) || any;
  return any;
}

bool Fences::remove_failed(const std::string& target, const std::vector<std::uint64_t>& kept) {
  return std::erase_if(entries_, [&](const FenceEntry& entry) {
           const bool matches = target.empty() || entry.record.target == target;
           const bool is_kept = std::ranges::find(kept, entry.number) != kept.end();
           return matches && !is_kept && entry.record.state == model::FenceState::failed;
         }) > 0;
}

void Fences::keep_typed_reasons(const Fences& previous) {
  for (auto& entry : entries_)
    if (const auto* known = previous.find(entry.number);
        known != nullptr && known->record.reason == entry.record.reason)
      entry.record.typed_reason = known->record.typed_reason;
}

std::vector<model::Fence> Fences::records() const {
  std::vector<model::Fence> all;
  all.reserve(entries_.size());
  for (auto entry = entries_.rbegin(); entry != entries_.rend(); ++entry)
    all.emplace_back(entry->record).number = entry->number;
  return all;
}

std::string Fences::digest_text() const {
  std::string text;
  for (const auto& entry : entries_)
    text += fmt::format(" {}:{}:{}{}{}{}{}", entry.number, entry.record.target, static_cast<int>(entry.record.state),
                        entry.returned ? "r" : "", entry.departure_pending ? "u" : "", entry.dispatched ? "d" : "",
                        entry.overlaps_migration ? "m" : "");
  return text;
}

}  // namespace relevo::controller
