// Requests missing events from the other nodes, and passes them to the helper.
#include "cli/hostd/daemon/history_sync.hpp"

#include <algorithm>
#include <utility>

#include "cli/hostd/daemon/fan_out.hpp"
#include "resmgr/events/log/hour_index.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration history_sync_interval = 20s, full_history_interval = std::chrono::minutes(5);
constexpr std::int64_t recent_history_seconds = 3600;
/// Four hosts with the longest history need fewer parts.
constexpr std::size_t max_parts_per_round = 200;

}  // namespace

void HistorySync::sync() {
  timer_.after(history_sync_interval, [this] { sync(); });
  if (std::exchange(is_syncing_, true)) return;
  const bool is_full = loop_.now() >= full_round_at_;
  const HistorySummary wanted{.since = is_full ? 0 : loop_.wall().seconds - recent_history_seconds};
  helper_.request(ops.summarize_history, wanted, [this, is_full](const auto& summary) {
    auto names = summary.answer.nodes;
    std::erase_if(names, [this](const std::string& name) {
      return name == shared_data_.own_name() || shared_data_.store().get("host/" + name).is_null();
    });
    fetch(limit_fan_out(std::move(names)), summary.answer, is_full);
  });
}

void HistorySync::fetch(const std::vector<std::string>& names, const HistorySummary& summary, bool is_full) {
  hosts_.request_each(names, ops.fetch_history, summary, [this, summary, is_full](const auto& replies) {
    resumed_.clear();
    has_learned_ = lacks_rest_ = false;
    HistoryTexts fetched;
    for (const auto& [name, reply] : replies) {
      if (!reply.answer.text.empty()) fetched.texts.push_back(reply.answer.text);
      note_rest(name, reply.answer);
    }
    // A host that was unreachable may have older events. Full rounds go on until one of them finds nothing.
    if (replies.empty() || !errors_of(replies).empty())
      full_round_at_ = {};
    else if (is_full && fetched.texts.empty())
      full_round_at_ = loop_.now() + full_history_interval;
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
