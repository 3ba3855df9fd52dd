// Requests missing events from the other nodes, and passes them to the helper.
#include "cli/hostd/daemon/history_sync.hpp"

#include <algorithm>
#include <utility>

#include "cli/hostd/daemon/fan_out.hpp"
#include "common/base/text.hpp"
#include "resmgr/events/log/hour_index.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::int64_t hour_seconds = 3600, recent_history_seconds = hour_seconds;
/// Four hosts with the longest history need fewer parts.
constexpr std::size_t max_parts_per_round = 200;

/// Returns the digests by the number of their hour.
std::map<std::int64_t, std::string> digests_of(const HistorySummary& summary) {
  std::map<std::int64_t, std::string> digests;
  for (const auto& [hour, digest] : summary.hours)
    if (const auto number = parse_int(hour)) digests[*number] = digest;
  return digests;
}

}  // namespace

void HistorySync::sync() {
  timer_.after(intervals_.retry, [this] { sync(); });
  if (std::exchange(is_syncing_, true)) return;
  const bool is_full = loop_.now() >= full_round_at_;
  const auto recent = loop_.wall().seconds - recent_history_seconds;
  const auto since = std::min(recent, std::exchange(differs_since_, std::nullopt).value_or(recent));
  helper_.request(ops.summarize_history, {.since = is_full ? 0 : since},
                  [this, is_full, differing = std::exchange(differing_, {})](const auto& summary) {
                    const bool has_changed = record_summary(summary.answer);
                    if (!has_changed && !is_full && differing.empty() && summary.ok()) {
                      is_syncing_ = false;
                      return;
                    }
                    asked_at_ = loop_.now();
                    fetch(choose_hosts(summary.answer.nodes, differing), summary.answer, is_full);
                  });
}

bool HistorySync::record_summary(const HistorySummary& summary) {
  auto digests = digests_of(summary);
  // The summary says nothing about earlier hours.
  digests.insert(compared_.begin(), compared_.lower_bound(summary.since / hour_seconds));
  return std::exchange(compared_, digests) != digests;
}

Strings HistorySync::choose_hosts(Strings nodes, const std::set<std::string>& preferred) const {
  std::erase_if(nodes, [this](const std::string& name) {
    return name == shared_data_.own_name() || shared_data_.store().get("host/" + name).is_null();
  });
  // In a large cluster, a random choice would rarely include the one host that has a new event.
  const auto others = std::ranges::partition(nodes, [&](const std::string& name) { return preferred.contains(name); });
  auto chosen = limit_fan_out(Strings(nodes.begin(), others.begin()));
  for (auto& name : limit_fan_out(Strings(others.begin(), others.end())))
    if (chosen.size() < max_fan_out) chosen.push_back(std::move(name));
  return chosen;
}

void HistorySync::note_request(const std::string& name, const HistorySummary& theirs) {
  const auto digests = digests_of(theirs);
  const auto oldest = std::ranges::find_if(digests, [this](const auto& hour) {
    const auto own = compared_.find(hour.first);
    return own == compared_.end() || own->second != hour.second;
  });
  if (oldest == digests.end()) return;
  const auto since = std::clamp<std::int64_t>(oldest->first, 0, loop_.wall().seconds / hour_seconds) * hour_seconds;
  differs_since_ = std::min(since, differs_since_.value_or(since));
  differing_.insert(name);
  // Otherwise the timer starts the round, so that two hosts whose histories keep changing do not drive each other.
  if (!is_syncing_ && loop_.now() >= asked_at_ + intervals_.retry) sync();
}

void HistorySync::fetch(const std::vector<std::string>& names, const HistorySummary& summary, bool is_full) {
  hosts_.request_each(names, ops.fetch_history, summary, [this, summary, is_full](const auto& replies) {
    resumed_.clear();
    has_learned_ = lacks_rest_ = false;
    HistoryTexts fetched;
    for (const auto& [name, reply] : replies) {
      if (!reply.answer.text.empty()) {
        fetched.texts.push_back(reply.answer.text);
        // The merge can fail, so the host is asked again until it has nothing more.
        differing_.insert(name);
        differs_since_ = std::min(summary.since, differs_since_.value_or(summary.since));
      }
      note_rest(name, reply.answer);
      if (!reply.ok())
        unreachable_.insert(name);
      else if (unreachable_.erase(name) != 0)
        on_return_(name);
    }
    // A host that was unreachable may have older events. Full rounds go on until one of them finds nothing.
    if (replies.empty() || !errors_of(replies).empty())
      full_round_at_ = {};
    else if (is_full && fetched.texts.empty())
      full_round_at_ = loop_.now() + intervals_.full;
    merge(fetched, summary);
  });
}

void HistorySync::note_rest(const std::string& name, const HistoryDelta& delta) {
  if (!delta.more) return;
  const auto point = events::resume_point(delta.text);
  // A host of an earlier release does not resume, and sends the same part again.
  if (resumed_.size() < max_parts_per_round && resumed_.emplace(name, point).second)
    rests_[name] = point;
  else
    lacks_rest_ = true;
}

void HistorySync::merge(const HistoryTexts& fetched, const HistorySummary& summary) {
  if (fetched.texts.empty()) return fetch_rest(summary);
  helper_.request(ops.merge_history, fetched, [this, summary](const auto& merged) {
    has_learned_ = has_learned_ || merged.answer.new_;
    fetch_rest(summary);
  });
}

void HistorySync::fetch_rest(const HistorySummary& summary) {
  if (rests_.empty()) {
    is_syncing_ = false;
    // A new round starts at once only after progress. Otherwise this could loop forever.
    if (lacks_rest_ && has_learned_) sync();
    return;
  }
  const auto rest = rests_.extract(rests_.begin());
  auto request = summary;
  request.hours[events::resume_key] = rest.mapped();
  hosts_.request_each({rest.key()}, ops.fetch_history, request, [this, summary](const auto& replies) {
    HistoryTexts fetched;
    for (const auto& [name, reply] : replies) {
      if (!reply.answer.text.empty()) fetched.texts.push_back(reply.answer.text);
      note_rest(name, reply.answer);
    }
    merge(fetched, summary);
  });
}

}  // namespace relevo::cli::hostd
