// Requests missing events from the other nodes, and passes them to the helper.
#include "cli/hostd/daemon/history_sync.hpp"

#include <algorithm>
#include <utility>

#include "cli/hostd/daemon/fan_out.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration history_sync_interval = 20s, full_history_interval = std::chrono::minutes(5);
constexpr std::int64_t recent_history_seconds = 3600;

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
  hosts_.request_each(names, ops.fetch_history, summary, [this, is_full](const auto& replies) {
    bool has_more = false;
    HistoryTexts fetched;
    for (const auto& [name, reply] : replies) {
      if (!reply.answer.text.empty()) fetched.texts.push_back(reply.answer.text);
      has_more = has_more || reply.answer.more;
    }
    // A host that was unreachable may have older events. Full rounds go on until one of them finds nothing.
    if (replies.empty() || !errors_of(replies).empty())
      full_round_at_ = {};
    else if (is_full && fetched.texts.empty())
      full_round_at_ = loop_.now() + full_history_interval;
    is_syncing_ = !fetched.texts.empty();
    if (!is_syncing_) return;
    // Fetch the rest of a truncated reply at once, but only after progress. Otherwise this could loop forever.
    helper_.request(ops.merge_history, fetched, [this, has_more](const auto& merged) {
      is_syncing_ = false;
      if (has_more && merged.answer.new_) sync();
    });
  });
}

}  // namespace relevo::cli::hostd
