// Sends batches of checks, and passes each result to its callback.
#include "cli/hostd/metrics/endpoints/health_checker.hpp"

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/messages.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::metrics {
namespace {
constexpr Duration batch_interval = 10ms, health_timeout = 1s;
}  // namespace

void HealthChecker::check(std::string path, Done done) {
  // A path that is not UTF-8 would make the whole batch fail.
  if (!model::parse_health_check(path) || !resmgr::check_readable(path)) return done(model::Health::unknown);
  paths_.push_back(std::move(path));
  callbacks_.push_back(std::move(done));
  if (paths_.size() == 1) send_timer_.at(next_send_, [this] { send(); });
}

void HealthChecker::send() {
  next_send_ = loop_.now() + batch_interval;
  resmgr_.request({{"op", "health"}, {"checks", std::exchange(paths_, {})}}, health_timeout,
                  [this, sent = loop_.now(), callbacks = std::exchange(callbacks_, {})](Result<nlohmann::json> reply) {
                    // If this process was paused, an old reply can be handled before the timeout.
                    const bool is_current = reply && loop_.now() < sent + health_timeout;
                    auto words = is_current ? decode<Strings>((*reply)["results"]) : std::vector<std::string>();
                    words.resize(callbacks.size());
                    for (std::size_t i = 0; i < words.size(); ++i) callbacks[i](model::health_from_word(words[i]));
                  });
}

}  // namespace relevo::cli::hostd::metrics
