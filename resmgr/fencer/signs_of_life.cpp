// Decides whether the signs of life of a node contradict a power device.
#include "resmgr/fencer/signs_of_life.hpp"

#include <algorithm>

namespace relevo::fencer {
namespace {

/// Some devices report success when they have accepted the command, and cut the power a few seconds later.
constexpr Duration longest_power_cut = std::chrono::seconds(5);
/// A shorter silence of a running node counts as packet loss, which is likely at the time of a fence.
constexpr Duration shortest_outage = std::chrono::seconds(1);
/// The silence that clears a device whose target was still heard after the answer.
constexpr Duration outage_after_late_sign = std::chrono::seconds(3);

}  // namespace

void SignsOfLife::add(const SignOfLife& sign, Instant now) {
  const auto last = now - sign.age;
  if (!first_report_) first_report_ = now;
  if (sign.source == SignOfLife::Source::probe) {
    for (auto& [source, series] : sources_) series.unanswered += sign.period;
    return;
  }
  Series series{.first = last - sign.unbroken, .last = last, .period = sign.period};
  if (const auto known = sources_.find(sign.source); known != sources_.end()) {
    const auto& earlier = known->second;
    if (earlier.last > last) return;
    // The other sources begin a series with a new process or connection, which a reboot may have caused.
    if (sign.source == SignOfLife::Source::ping) {
      const bool continues = series.first < earlier.last + shortest_outage;
      if (continues) series.first = std::min(series.first, earlier.first);
      series.gap = continues ? earlier.gap : Gap{earlier.last, earlier.unanswered};
    }
  }
  sources_[sign.source] = series;
}

bool SignsOfLife::was_heard_since(Instant time) const {
  return std::ranges::any_of(sources_, [&](const auto& one) { return one.second.last + one.second.period >= time; });
}

Judgment SignsOfLife::judge(const PowerClaim& claim, Instant now) const {
  using enum Judgment::Kind;
  Judgment judgment;
  bool is_superseded = false;
  for (const auto& [source, series] : sources_) {
    // A node that loses power is last heard before its watch begins, so that failover never waits for an outage.
    const bool ended_before_watch = series.last <= first_report_.value_or(now);
    const bool is_power_loss =
        claim.kind == PowerClaim::Kind::is_off && ended_before_watch && series.last <= claim.called_at;
    const auto silence_after = [&claim, period = series.period](Instant last_sign) {
      return std::max(period, last_sign > claim.answered_at + period ? outage_after_late_sign : shortest_outage);
    };
    const auto patience = is_power_loss ? series.period : silence_after(series.last);
    // Only probing counts as silence, because nothing is heard while this node or its membership daemon stalls.
    const auto silent_at = ended_before_watch ? series.last + patience : now + patience - series.unanswered;
    if (now >= silent_at) continue;
    // No host boots within one period, so a series that began by then belongs to the boot that the call was aimed at.
    const bool is_same_boot = series.first <= claim.called_at + series.period;
    // After a reboot, the new boot is expected to answer.
    const bool follows_outage = !series.gap || series.gap->probed >= silence_after(series.gap->began);
    if (!is_same_boot && claim.kind == PowerClaim::Kind::rebooted && follows_outage) continue;
    // A sign that was on its way when the power went must not count against a correct device.
    const auto margin = claim.kind == PowerClaim::Kind::is_off ? series.period : longest_power_cut;
    if (series.last > claim.answered_at + margin) {
      if (is_same_boot) return {contradicted};
      is_superseded = true;
    }
    judgment = {undecided, std::max(judgment.due, silent_at)};
  }
  return is_superseded ? Judgment{superseded} : judgment;
}

}  // namespace relevo::fencer
