// What the rules for incidents and for readiness share during one call of decide(): the timers, the detection of
// flapping, and the outbox.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/notifier/observation.hpp"
#include "resmgr/notifier/state.hpp"

namespace relevo::notifier {

/// While a node or a resource is flapping, the time between its messages, and the time for which an end must last.
inline constexpr std::chrono::minutes flapping_pause = 15min;
/// How long planned work may stop a service or leave it without a target. After that, it was probably forgotten.
inline constexpr Duration planned_work_delay = 24h;

/// One evaluation.
class Round {
 public:
  /// Both arguments must outlive the object.
  Round(State& memory, const Observation& observation);

  /// Returns whether `delay` has passed since that time. If not, the next evaluation is due when it has.
  bool has_passed(std::int64_t since_ms, Duration delay);
  /// Returns whether a condition has lasted for `delay`. The wait begins again if the delay has changed.
  bool has_lasted(Pending& pending, Duration delay);
  /// Returns whether an improvement has lasted for `delay`, or for flapping_pause if the subject is flapping.
  /// `improved_ms` is the caller's record of its beginning.
  bool is_stable(bool has_improved, std::int64_t& improved_ms, Duration delay, const std::string& subject);
  /// Returns whether many problems of this node or resource were reported recently.
  [[nodiscard]] bool is_flapping(const std::string& subject) const;
  /// Returns whether a new problem of the subject may be reported now.
  bool may_report(const std::string& subject);
  /// Counts a new problem of the subject, and says in `lines` if that makes it flapping.
  void count_problem(const std::string& subject, std::vector<UserMessage>& lines);
  /// Gives the message an ID and its lines, and appends it to the outbox.
  void send(Message message, const std::vector<UserMessage>& lines);
  /// Returns an ID for a problem that has no incident ID.
  [[nodiscard]] std::string next_id() const;
  /// Returns the time until the next evaluation.
  [[nodiscard]] Duration next_delay() const { return next_delay_; }

  State& state;
  const Observation& seen;

 private:
  Duration next_delay_ = 5min;  ///< a certificate can expire without any change of the CIB
};

/// Reports the incidents, the outages and their ends. Returns whether a message is waiting for a recovery to finish.
bool report_incidents(Round& round, const std::vector<events::Entry>& history, Duration detection_delay);
/// Reports each loss of readiness and its end.
void report_readiness(Round& round, bool has_unreported_incident);

}  // namespace relevo::notifier
