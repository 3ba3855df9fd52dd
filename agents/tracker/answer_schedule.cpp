// Compares each result with the published one, and remembers a difference until it is published.
#include "agents/tracker/answer_schedule.hpp"

#include <algorithm>

namespace relevo::agents::tracker {
namespace {

/// The update must not delay a failover.
constexpr Duration result_delay = 1s;
/// The resource manager reads the attribute up to 2 s after a change.
constexpr Duration logging_time = 3s;
/// Each update of an attribute makes the cluster plan again, so an answer that keeps changing is published rarely.
constexpr Duration changed_answer_delay = 15s;

bool has_same_checks(const model::CheckAnswers& a, const model::CheckAnswers& b) {
  return std::ranges::equal(a, b, [](const auto& one, const auto& other) { return one.first == other.first; });
}

}  // namespace

void AnswerSchedule::observe(const model::CheckAnswers& current, Instant now) {
  if (!published_) {
    next_ = current;
  } else {
    std::erase_if(next_,
                  [&](const auto& one) { return published_->contains(one.first) && !current.contains(one.first); });
    for (const auto& [name, answer] : current)
      if (!published_->contains(name) || next_.contains(name)) next_[name] = answer;
  }
  if (next_ == published_ && !must_repeat_) return;
  const bool has_same_results = published_ && has_same_checks(next_, *published_) && !must_repeat_;
  const auto due = has_same_results ? now + changed_answer_delay : std::max(now + result_delay, kept_until_);
  due_ = std::min(due, due_.value_or(due));
}

model::CheckAnswers AnswerSchedule::take(Instant now) {
  if (!has_same_checks(next_, published_.value_or(model::CheckAnswers()))) kept_until_ = now + logging_time;
  published_ = next_;
  due_.reset();
  must_repeat_ = false;
  return next_;
}

void AnswerSchedule::repeat() {
  // A lost attribute already means that no check fails, so a healthy node saves that update.
  must_repeat_ = published_ && !published_->empty();
}

}  // namespace relevo::agents::tracker
