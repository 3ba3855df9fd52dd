// Probes in rounds. Only the first probes of an address go to all hosts, and the later ones go to its holder.
#include "resmgr/lease/leftovers.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/resmgrd.hpp"

namespace relevo::lease {
namespace {

constexpr Duration probe_interval = 20ms;
/// Rule 1.
constexpr unsigned silent_probes = 3;
/// Rule 4. It also limits how often a start is cancelled and planned again.
constexpr Duration shortest_wait = 1s;

}  // namespace

void Leftovers::on_loss(Instant expiry) {
  expiry_ = std::max(expiry_.value_or(expiry), expiry);
  is_reported_ = has_warned_ = false;
  // Rule 3.
  std::erase_if(watches_, [](const auto& entry) { return entry.second.is_free && !entry.second.has_start; });
  for (auto& [target, watch] : watches_) watch = {.holder = std::nullopt, .has_start = watch.has_start};
}

void Leftovers::watch(const Target& target, bool has_start) {
  if (has_start ? !probes_starts() : !is_active()) return;
  auto& watch = watches_[target];
  watch.has_start |= has_start;
  has_new_start_ |= has_start && probes_every_start_ && !watch.is_free;
}

void Leftovers::end_start(const Target& target) {
  if (const auto found = watches_.find(target); found != watches_.end()) found->second.has_start = false;
}

void Leftovers::on_unsent(const Target& target) {
  const auto found = watches_.find(target);
  if (found == watches_.end()) return;
  found->second.unanswered = 0;
  found->second.is_unsent = true;
}

void Leftovers::on_answer(const Target& target, const Mac& sender) {
  const auto found = watches_.find(target);
  if (found == watches_.end()) return;
  if (found->second.is_free && !found->second.has_start) {
    // The sender is usually the new holder. A later start probes the address again.
    watches_.erase(found);
    return;
  }
  found->second.holder = found->second.holder.value_or(sender);
  found->second.unanswered = 0;
  found->second.is_free = false;
}

Leftovers::Output Leftovers::step(Instant now) {
  Output out;
  // Rule 4.
  if (std::exchange(has_new_start_, false)) expiry_ = std::max(expiry_.value_or(now), now + shortest_wait);
  if (expiry_ && now >= *expiry_) expire(out);
  if (now < next_round_) return out;
  // The probes in advance get only the room that the starts leave.
  for (const bool has_start : {true, false})
    for (auto& [target, watch] : watches_)
      if (watch.has_start == has_start && !watch.is_free) probe(target, watch, out);
  if (!out.probes.empty()) next_round_ = now + probe_interval;
  return out;
}

/// Rule 1.
void Leftovers::probe(const Target& target, Watch& watch, Output& out) {
  if (watch.unanswered >= silent_probes) {
    watch.is_free = out.has_freed = true;
    return;
  }
  if (out.probes.size() == probes_per_round) return;
  if (watch.has_start && watch.holder && watch.unanswered == 0 && !std::exchange(is_reported_, true))
    out.notes.push_back({Level::notice, msg::resmgrd::awaiting_leftover(ip_text(target.ip), mac_text(*watch.holder))});
  ++watch.unanswered;
  watch.is_unsent = false;
  out.probes.push_back({target, watch.holder});
}

/// Rule 2.
void Leftovers::expire(Output& out) {
  expiry_.reset();
  for (const auto& [target, watch] : std::exchange(watches_, {})) {
    if (watch.is_free) continue;
    out.has_freed = true;
    // Rule 4. A start on a broken interface must run, because its failure moves the address to another node.
    const bool needs_more_probes = probes_every_start_ && !watch.is_unsent;
    if (!watch.has_start || (!watch.holder && !needs_more_probes)) continue;
    out.to_cancel.insert(target);
    if (watch.holder && !std::exchange(has_warned_, true))
      out.notes.push_back(
          {Level::warning, msg::resmgrd::leftover_remains(ip_text(target.ip), mac_text(*watch.holder))});
  }
}

bool Leftovers::is_held(const Target& target) const {
  const auto found = watches_.find(target);
  return found != watches_.end() && !found->second.is_free;
}

std::optional<Instant> Leftovers::next_deadline() const {
  if (has_new_start_) return Instant();
  const bool is_probing = std::ranges::any_of(watches_, [](const auto& entry) { return !entry.second.is_free; });
  return is_probing && expiry_ ? std::min(next_round_, *expiry_) : expiry_;
}

}  // namespace relevo::lease
