// Requests missing events from the other nodes, and passes them to the helper.
#include "cli/hostd/daemon/history_sync.hpp"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/fan_out.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration history_sync_interval = 20s, history_fetch_timeout = 20s,
                   history_unsupported_retry = std::chrono::minutes(10),
                   full_history_interval = std::chrono::minutes(5);
constexpr std::int64_t recent_history_seconds = 3600;

}  // namespace

void HistorySync::sync() {
  timer_.after(history_sync_interval, [this] { sync(); });
  if (std::exchange(is_syncing_, true)) return;
  const bool is_full = loop_.now() >= full_round_at_;
  helper_.request("known-past", {{"since", is_full ? 0 : loop_.wall().seconds - recent_history_seconds}},
                  {{}, [this, is_full](const Reply& summary) {
                     auto names = texts_of(summary.body.value("nodes", nlohmann::json()));
                     std::erase_if(names, [this](const std::string& name) {
                       return name == shared_data_.own_name() || shared_data_.store().get("host/" + name).is_null() ||
                              retry_at_[name] > loop_.now();
                     });
                     fetch(limit_fan_out(std::move(names)), summary.body, is_full);
                   }});
}

void HistorySync::fetch(const std::vector<std::string>& names, const nlohmann::json& summary, bool is_full) {
  request_all(
      names,
      [this, summary](const std::string& name, std::function<void(Reply)> done) {
        hosts_.request(name, "seen", summary, history_fetch_timeout, {{}, std::move(done)});
      },
      [this, is_full](const std::map<std::string, Reply>& replies) {
        bool has_more = false, has_all_replies = !replies.empty();
        auto texts = nlohmann::json::array();
        for (const auto& [name, reply] : replies) {
          // An earlier release does not support this request and logs every attempt, so ask it less often.
          if (reply.status == 404) retry_at_[name] = loop_.now() + history_unsupported_retry;
          if (auto text = resmgr::text_of(reply.body, "text"); !text.empty()) texts.push_back(std::move(text));
          has_more = has_more || resmgr::flag_of(reply.body, "more");
          has_all_replies = has_all_replies && reply.status == 200;
        }
        // A host that was unreachable may have older events. Full rounds go on until one of them finds nothing.
        if (!has_all_replies)
          full_round_at_ = {};
        else if (is_full && texts.empty())
          full_round_at_ = loop_.now() + full_history_interval;
        is_syncing_ = !texts.empty();
        if (texts.empty()) return;
        // Fetch the rest of a truncated reply at once, but only after progress. Otherwise this could loop forever.
        helper_.request("learn-past", {{"texts", std::move(texts)}},
                        {{}, [this, has_more](const Reply& reply) {
                           is_syncing_ = false;
                           if (has_more && resmgr::flag_of(reply.body, "new")) sync();
                         }});
      });
}

}  // namespace relevo::cli::hostd
