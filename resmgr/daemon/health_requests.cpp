// Pings the membership daemon for health checks, at most a few times a second however many checks arrive.
#include "resmgr/daemon/health_requests.hpp"

#include <utility>

#include <nlohmann/json.hpp>

namespace relevo::resmgr {
namespace {
/// An answered ping is trusted for less time than the other nodes need to declare this node lost by default.
constexpr Duration health_ping_lifetime = 200ms;
constexpr Duration health_ping_timeout = 900ms;
}  // namespace

void HealthRequests::serve(const nlohmann::json& request, membership::Client* membership, Respond respond) {
  auto& waiting = waiting_.emplace_back(Waiting{{}, std::move(respond)});
  if (const auto checks = request.find("checks"); checks != request.end())
    for (const auto& path : *checks)
      waiting.checks.push_back(path.is_string() ? model::parse_health_check(path.get<std::string>()) : std::nullopt);
  if (membership == nullptr) return answer_all(false);
  const auto now = loop_.now();
  if (live_at_ && now < *live_at_ + health_ping_lifetime) return answer_all(true);
  if (waiting_.size() > 1) return;  // a ping is in progress
  timeout_.after(health_ping_timeout, [this] { answer_all(false); });
  membership->ping([this, now] {
    if (loop_.now() > now + health_ping_timeout) return;
    live_at_ = now;
    answer_all(true);
  });
}

void HealthRequests::answer_all(bool is_live) {
  timeout_.cancel();
  for (const auto& waiting : std::exchange(waiting_, {})) {
    auto results = nlohmann::json::array();
    for (const auto& check : waiting.checks) {
      auto health = check ? model::Health::unavailable : model::Health::unknown;
      if (check && is_live) health = controller_.health(*check, loop_.now(), loop_.wall());
      results.push_back(model::health_word(health));
    }
    waiting.respond({{"results", std::move(results)}});
  }
}

}  // namespace relevo::resmgr
