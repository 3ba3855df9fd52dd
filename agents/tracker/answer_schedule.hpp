// Decides when the tracker publishes its failing checks. The resource manager logs the changes of that attribute.
#pragma once

#include <optional>

#include "common/base/time.hpp"
#include "resmgr/model/check_answers.hpp"

namespace relevo::agents::tracker {

/// Publishes every change of a result, also one that ends before it is due, and keeps it for long enough to be logged.
/// A check that changes faster than that is published as failing and passing in turn.
class AnswerSchedule {
 public:
  /// Takes the checks that fail now, with their answers.
  void observe(const model::CheckAnswers& current, Instant now);
  /// Returns when to call take(), or nothing if the attribute is up to date.
  [[nodiscard]] std::optional<Instant> due() const { return due_; }
  /// Returns the answers to publish. Call observe() afterward, because they may already be out of date.
  [[nodiscard]] model::CheckAnswers take(Instant now);
  /// Publishes the answers again after the next observe(), in case the cluster has lost the attribute.
  void repeat();

 private:
  std::optional<model::CheckAnswers> published_;  ///< empty while the attribute says that results are pending
  model::CheckAnswers next_;
  std::optional<Instant> due_;
  Instant kept_until_{};  ///< the published results must not change before this time
  bool must_repeat_ = false;
};

}  // namespace relevo::agents::tracker
