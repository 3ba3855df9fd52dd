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
                   history_unsupported_retry = std::chrono::minutes(10);

}  // namespace

void HistorySync::sync() {
  timer_.after(history_sync_interval, [this] { sync(); });
  if (std::exchange(is_syncing_, true)) return;
  helper_.request("known-past", nlohmann::json::object(),
                  {{}, [this](const Reply& summary) {
                     auto names = texts_of(summary.body.value("nodes", nlohmann::json()));
                     std::erase_if(names, [this](const std::string& name) {
                       return name == shared_data_.own_name() || shared_data_.store().get("host/" + name).is_null() ||
                              retry_at_[name] > loop_.now();
                     });
                     fetch(limit_fan_out(std::move(names)), summary.body);
                   }});
}

void HistorySync::fetch(const std::vector<std::string>& names, const nlohmann::json& summary) {
  request_all(
      names,
      [this, summary](const std::string& name, std::function<void(Reply)> done) {
        hosts_.request(name, "seen", summary, history_fetch_timeout, {{}, std::move(done)});
      },
      [this](const std::map<std::string, Reply>& replies) {
        bool has_more = false;
        auto texts = nlohmann::json::array();
        for (const auto& [name, reply] : replies) {
          // An earlier release does not support this request and logs every attempt, so ask it less often.
          if (reply.status == 404) retry_at_[name] = loop_.now() + history_unsupported_retry;
          if (auto text = resmgr::text_of(reply.body, "text"); !text.empty()) texts.push_back(std::move(text));
          has_more = has_more || resmgr::flag_of(reply.body, "more");
        }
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
