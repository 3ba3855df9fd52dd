// Runs the rules for incidents and for readiness, and schedules the deliveries.
#include "resmgr/notifier/notifier.hpp"

#include <algorithm>

#include "common/message/codes/notifier.hpp"
#include "resmgr/notifier/round.hpp"

namespace relevo::notifier {

State initial_state(std::int64_t now_ms) {
  State state;
  state.created_ms = now_ms;
  // The first run comes a moment after the alert was added.
  state.ignores_before_ms = now_ms - to_ms(3s);
  return state;
}

Duration decide(State& state, const Observation& seen, const std::vector<events::Entry>& history,
                Duration detection_delay) {
  Round round(state, seen);
  const bool has_unreported_incident = report_incidents(round, history, detection_delay);
  report_readiness(round, has_unreported_incident);
  return round.next_delay();
}

Duration delivery_delay(const State& state, std::int64_t now_ms) {
  if (state.failed_attempts == 0 || state.last_attempt_ms > now_ms) return {};
  const auto pause = std::min<Duration>(5s * (1 << std::min<std::int64_t>(state.failed_attempts - 1, 4)), 1min);
  return std::chrono::milliseconds(std::max<std::int64_t>(state.last_attempt_ms + to_ms(pause) - now_ms, 0));
}

void record_delivery(State& state, std::string error, std::int64_t now_ms) {
  if (error.empty()) state.outbox.erase(state.outbox.begin());
  state.failed_attempts = error.empty() ? 0 : state.failed_attempts + 1;
  state.last_attempt_ms = now_ms;
  state.delivery_error = std::move(error);
}

Message test_message(const std::string& alert, std::int64_t now_ms) {
  Message message;
  message.id = message.problem = fmt::format("{}-test", now_ms);
  message.kind = "test";
  message.is_ended = true;
  message.subject = msg::notifier::subject_test().text();
  message.happened = {msg::notifier::test(alert).text()};
  message.downtime = msg::notifier::downtime_none().text();
  message.next_step = msg::notifier::next_none().text();
  message.began_ms = now_ms;
  return message;
}

}  // namespace relevo::notifier
