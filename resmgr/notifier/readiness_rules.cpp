// Reports a readiness that stays lost, and its return. Routine work loses it too, so each cause has its own delay.
#include <algorithm>
#include <optional>

#include "common/message/codes/notifier.hpp"
#include "resmgr/notifier/format.hpp"
#include "resmgr/notifier/round.hpp"

namespace relevo::notifier {
namespace {

using takeover::Verdict;

/// A check can fail for a moment while a package is being replaced.
constexpr Duration defect_delay = 1min;
/// It covers the trial that follows a change, and the reboot of a node that was stopped cleanly.
constexpr Duration routine_delay = 15min;
constexpr Duration ready_again_delay = 15s;

class ReadinessRules {
 public:
  ReadinessRules(Round& round, bool has_unreported_incident)
      : round_(round),
        state_(round.state),
        seen_(round.seen),
        is_recovering_(has_unreported_incident || !seen_.has_quorum ||
                       std::ranges::any_of(state_.open_incidents, [](const OpenIncident& open) {
                         return !open.down.empty() && !open.lost_nodes.empty();
                       })) {}

  void run() {
    record_best_verdicts();
    std::erase_if(state_.open_losses, [&](OpenLoss& loss) { return report_end(loss); });
    report_new_losses();
  }

 private:
  void record_best_verdicts() {
    for (auto* names : {&state_.was_ready, &state_.had_target})
      std::erase_if(*names, [&](const std::string& id) { return !seen_.configured.contains(id); });
    for (const auto& [id, one] : seen_.readiness) {
      if (one.verdict == Verdict::ready) state_.was_ready.insert(id);
      if (one.verdict == Verdict::unchecked) state_.had_target.insert(id);
      if (state_.was_ready.contains(id)) state_.had_target.erase(id);
    }
  }

  /// Returns how long the shortfall may last, or nothing if it is not reported. A service that has never had a target,
  /// or has never been proven, has lost nothing.
  [[nodiscard]] std::optional<Duration> delay_of(const std::string& id, Shortfall shortfall) const {
    const auto service = seen_.services.find(id);
    if (service == seen_.services.end() || is_recovering_) return std::nullopt;
    if (shortfall == Shortfall::defect) return seen_.is_updating ? planned_work_delay : defect_delay;
    if (shortfall == Shortfall::unproven && state_.was_ready.contains(id))
      return seen_.is_updating ? planned_work_delay : routine_delay;
    // The message about such an incident has said that there is no target.
    const auto covers = [&](const OpenIncident& open) {
      return !open.lost_nodes.empty() || open.without_target.contains(id);
    };
    if (shortfall != Shortfall::no_target || std::ranges::any_of(state_.open_incidents, covers)) return std::nullopt;
    if (!state_.was_ready.contains(id) && !state_.had_target.contains(id)) return std::nullopt;
    if (seen_.is_updating || seen_.has_planned_work || service->second.is_held) return planned_work_delay;
    return seen_.offline_nodes.empty() ? defect_delay : routine_delay;
  }

  /// A defect is news even if the service was reported for a lesser cause.
  [[nodiscard]] bool is_reported(const std::string& id, Shortfall shortfall) const {
    return std::ranges::any_of(state_.open_losses, [&](const OpenLoss& loss) {
      const auto found = loss.services.find(id);
      return found != loss.services.end() && (found->second || shortfall != Shortfall::defect);
    });
  }

  [[nodiscard]] bool has_recovered(const std::string& id) const {
    const auto found = seen_.readiness.find(id);
    // A service that is down or moving has no verdict.
    if (found == seen_.readiness.end()) return !seen_.services.contains(id);
    const auto& one = found->second;
    return one.verdict == Verdict::ready || (one.verdict == Verdict::unchecked &&
                                             shortfall_of(one) != Shortfall::defect && !state_.was_ready.contains(id));
  }

  /// The count of a loss must not delay the message about a failure of the same resource.
  static std::string subject_of(const OpenLoss& loss) { return "readiness " + loss.services.begin()->first; }

  [[nodiscard]] std::vector<UserMessage> verdict_lines(const OpenLoss& loss) const {
    std::vector<UserMessage> lines;
    for (const auto& [id, has_defect] : loss.services) {
      const auto found = seen_.readiness.find(id);
      lines.push_back(found == seen_.readiness.end()
                          ? msg::notifier::readiness_not_needed(id)
                          : msg::notifier::readiness(id, verdict_name(found->second.verdict), found->second.reason));
    }
    return first_lines(std::move(lines));
  }

  void send(const OpenLoss& loss, bool is_ended, const std::vector<UserMessage>& lines) {
    Message message;
    message.kind = "readiness";
    message.is_ended = is_ended;
    message.problem = loss.id;
    message.subject = is_ended ? msg::notifier::subject_resolved(loss.title).text() : loss.title;
    message.downtime = msg::notifier::downtime_none().text();
    message.next_step = (is_ended ? msg::notifier::next_none : msg::notifier::next_doctor)().text();
    message.began_ms = loss.began_ms;
    for (const auto& [id, has_defect] : loss.services) {
      message.resources.insert(id);
      const auto found = seen_.readiness.find(id);
      if (found != seen_.readiness.end() && !found->second.target.empty()) message.nodes.insert(found->second.target);
    }
    round_.send(std::move(message), lines);
  }

  /// Returns whether the loss has ended.
  bool report_end(OpenLoss& loss) {
    if (loss.services.empty()) return true;
    const bool is_over = std::ranges::all_of(loss.services, [&](const auto& one) { return has_recovered(one.first); });
    if (!round_.is_stable(is_over, loss.improved_ms, ready_again_delay, subject_of(loss))) return false;
    send(loss, true, verdict_lines(loss));
    return true;
  }

  void report_new_losses() {
    std::map<std::string, Pending> pending;
    std::int64_t longest_due_ms = 0;
    for (const auto& [id, one] : seen_.readiness) {
      const auto delay = delay_of(id, shortfall_of(one));
      if (!delay || is_reported(id, shortfall_of(one))) continue;
      pending[id] = state_.pending_losses[id];
      if (round_.has_lasted(pending[id], *delay)) longest_due_ms = std::max(longest_due_ms, to_ms(*delay));
    }
    // One cause often affects several services, which are checked one after another. They share the message.
    OpenLoss loss{round_.next_id(), "", seen_.now_ms, {}, 0};
    Names names;
    for (const auto& [id, one] : pending) {
      if (one.delay_ms > longest_due_ms) continue;
      loss.services[id] = shortfall_of(seen_.readiness.at(id)) == Shortfall::defect;
      loss.began_ms = std::min(loss.began_ms, one.began_ms);
      names.insert(id);
    }
    for (const auto& id : names) {
      pending.erase(id);
      for (auto& earlier : state_.open_losses) earlier.services.erase(id);
    }
    state_.pending_losses = std::move(pending);
    if (names.empty()) return;
    loss.title = msg::notifier::subject_not_ready(first_names(names)).text();
    auto lines = verdict_lines(loss);
    round_.count_problem(subject_of(loss), lines);
    send(loss, false, lines);
    state_.open_losses.push_back(std::move(loss));
  }

  Round& round_;
  State& state_;
  const Observation& seen_;
  bool is_recovering_;  ///< the verdicts are about to change
};

}  // namespace

void report_readiness(Round& round, bool has_unreported_incident) {
  ReadinessRules(round, has_unreported_incident).run();
}

}  // namespace relevo::notifier
