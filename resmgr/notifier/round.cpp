// The timers, the flapping rule and the outbox.
#include "resmgr/notifier/round.hpp"

#include <algorithm>

#include "common/message/codes/notifier.hpp"
#include "resmgr/notifier/format.hpp"

namespace relevo::notifier {
namespace {

constexpr std::size_t flapping_count = 3;
constexpr Duration flapping_window = 1h;
/// The state is replicated with each change, so its size must stay small.
constexpr std::size_t max_outbox = 20, max_names = 100;

}  // namespace

Round::Round(State& memory, const Observation& observation) : state(memory), seen(observation) {
  for (auto& [subject, times] : state.recent)
    std::erase_if(times, [&](std::int64_t at) { return seen.now_ms - at > to_ms(flapping_window); });
  std::erase_if(state.recent, [](const auto& one) { return one.second.empty(); });
}

bool Round::has_passed(std::int64_t since_ms, Duration delay) {
  // A time far in the future comes from a clock that was wrong. To wait for it would hold the message back.
  if (since_ms > seen.now_ms + to_ms(1min)) return true;
  const auto left = since_ms + to_ms(delay) - seen.now_ms;
  if (left > 0) next_delay_ = std::min<Duration>(next_delay_, std::chrono::milliseconds(left));
  return left <= 0;
}

bool Round::has_lasted(Pending& pending, Duration delay) {
  if (pending.began_ms == 0) pending.began_ms = seen.now_ms;
  if (pending.delay_ms != to_ms(delay)) pending = {pending.began_ms, seen.now_ms, to_ms(delay)};
  return has_passed(pending.waits_from_ms, delay);
}

bool Round::is_stable(bool has_improved, std::int64_t& improved_ms, Duration delay, const std::string& subject) {
  if (!has_improved || improved_ms == 0) improved_ms = has_improved ? seen.now_ms : 0;
  return has_improved && has_passed(improved_ms, is_flapping(subject) ? flapping_pause : delay);
}

bool Round::is_flapping(const std::string& subject) const {
  const auto found = state.recent.find(subject);
  return found != state.recent.end() && found->second.size() >= flapping_count;
}

bool Round::may_report(const std::string& subject) {
  return !is_flapping(subject) || has_passed(state.recent[subject].back(), flapping_pause);
}

void Round::count_problem(const std::string& subject, std::vector<UserMessage>& lines) {
  state.recent[subject].push_back(seen.now_ms);
  if (is_flapping(subject)) lines.push_back(msg::notifier::flapping(flapping_pause.count()));
}

std::string Round::next_id() const { return fmt::format("{}-{}", seen.now_ms, state.message_count + 1); }

void Round::send(Message message, const std::vector<UserMessage>& lines) {
  message.id = next_id();
  ++state.message_count;
  for (const auto& line : lines) message.happened.push_back(one_line(line));
  while (message.resources.size() > max_names) message.resources.erase(std::prev(message.resources.end()));
  // The newest messages describe the present state, so the oldest one is dropped.
  if (state.outbox.size() >= max_outbox) state.outbox.erase(state.outbox.begin());
  state.outbox.push_back(std::move(message));
}

}  // namespace relevo::notifier
