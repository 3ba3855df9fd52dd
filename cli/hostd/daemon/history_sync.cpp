// Synchronizes the event history between nodes. Each node periodically asks the others for the hours in which their
// history differs, so it receives the events that it missed while offline or partitioned (resmgr/events/log/merge.hpp).
#include <algorithm>

#include "cli/hostd/daemon/host.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {
constexpr Duration history_sync_interval = 20s, history_fetch_timeout = 20s,
                   history_unsupported_retry = std::chrono::minutes(10);
}

void Host::sync_history() {
  history_timer_.after(history_sync_interval, [this] { sync_history(); });
  if (std::exchange(is_syncing_history_, true)) return;
  helper_.request("known-past", nlohmann::json::object(),
                  {{}, [this](const Reply& summary) {
                     auto names = texts_of(summary.body.value("nodes", nlohmann::json()));
                     std::erase_if(names, [this](const std::string& name) {
                       return name == own_name() || shared_store_.get("host/" + name).is_null() ||
                              history_retry_at_[name] > loop_.now();
                     });
                     fetch_history(names, summary.body);
                   }});
}

void Host::fetch_history(const std::vector<std::string>& names, const nlohmann::json& summary) {
  request_all(
      names,
      [this, summary](const std::string& name, std::function<void(Reply)> done) {
        request_host(name, "seen", summary, history_fetch_timeout, {{}, std::move(done)});
      },
      [this](const std::map<std::string, Reply>& replies) {
        bool has_more = false;
        auto texts = nlohmann::json::array();
        for (const auto& [name, reply] : replies) {
          // An earlier release does not support this request and logs every attempt, so ask it less often.
          if (reply.status == 404) history_retry_at_[name] = loop_.now() + history_unsupported_retry;
          if (auto text = resmgr::text_of(reply.body, "text"); !text.empty()) texts.push_back(std::move(text));
          has_more = has_more || resmgr::flag_of(reply.body, "more");
        }
        is_syncing_history_ = !texts.empty();
        if (texts.empty()) return;
        // Fetch the rest of a truncated reply at once, but only after progress. Otherwise this could loop forever.
        helper_.request("learn-past", {{"texts", std::move(texts)}},
                        {{}, [this, has_more](const Reply& reply) {
                           is_syncing_history_ = false;
                           if (has_more && resmgr::flag_of(reply.body, "new")) sync_history();
                         }});
      });
}

}  // namespace relevo::cli::hostd
