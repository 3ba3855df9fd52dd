// Synchronizes the event history between nodes. Each node periodically asks the others for the hours in which their
// history differs, so it receives the events that it missed while offline or partitioned (resmgr/journal/shared.hpp).
#include <algorithm>

#include "cli/hostd/host.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {
constexpr Duration past_interval = 20s, telling_limit = 20s, deaf_time = std::chrono::minutes(10);
}

void Host::compare_past() {
  past_timer_.after(past_interval, [this] { compare_past(); });
  if (std::exchange(is_comparing_past_, true)) return;
  hands_.ask("known-past", nlohmann::json::object(),
             {{}, [this](const Reply& known) {
                auto names = texts_of(known.answer.value("nodes", nlohmann::json()));
                std::erase_if(names, [this](const std::string& name) {
                  return name == own_name() || book_.get("host/" + name).is_null() || deaf_until_[name] > loop_.now();
                });
                ask_for_past(names, known.answer);
              }});
}

void Host::ask_for_past(const std::vector<std::string>& names, const nlohmann::json& known) {
  ask_all(
      names,
      [this, known](const std::string& name, std::function<void(Reply)> told) {
        ask_host(name, "seen", known, telling_limit, {{}, std::move(told)});
      },
      [this](const std::map<std::string, Reply>& replies) {
        bool has_more = false;
        auto texts = nlohmann::json::array();
        for (const auto& [name, reply] : replies) {
          // An earlier release does not support this request and logs every attempt, so ask it less often.
          if (reply.status == 404) deaf_until_[name] = loop_.now() + deaf_time;
          if (auto text = resmgr::text_of(reply.answer, "text"); !text.empty()) texts.push_back(std::move(text));
          has_more = has_more || resmgr::flag_of(reply.answer, "more");
        }
        is_comparing_past_ = !texts.empty();
        if (texts.empty()) return;
        // Fetch the rest of a truncated reply at once, but only after progress. Otherwise this could loop forever.
        hands_.ask("learn-past", {{"texts", std::move(texts)}}, {{}, [this, has_more](const Reply& reply) {
                                                                   is_comparing_past_ = false;
                                                                   if (has_more && resmgr::flag_of(reply.answer, "new"))
                                                                     compare_past();
                                                                 }});
      });
}

}  // namespace relevo::cli::hostd
