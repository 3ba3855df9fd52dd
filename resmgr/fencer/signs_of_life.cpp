// Decides whether the signs of life of a node contradict a power device.
#include "resmgr/fencer/signs_of_life.hpp"

#include <algorithm>

namespace relevo::fencer {
namespace {

/// Some devices report success when they have accepted the command, and cut the power a few seconds later.
constexpr Duration longest_power_cut = std::chrono::seconds(5);
/// A shorter silence of a running node counts as packet loss, which is likely at the time of a fence.
constexpr Duration shortest_outage = std::chrono::seconds(1);

}  // namespace

void SignsOfLife::add(const SignOfLife& sign, Instant now) {
  const auto last = now - sign.age;
  auto first = last - sign.unbroken;
  if (const auto known = sources_.find(sign.source); known != sources_.end()) {
    if (known->second.last > last) return;
    // The other sources begin a series with a new process or connection, which a reboot may have caused.
    if (sign.source == SignOfLife::Source::ping && first < known->second.last + shortest_outage)
      first = std::min(first, known->second.first);
  }
  sources_[sign.source] = {first, last, sign.period};
}

bool SignsOfLife::was_heard_since(Instant time) const {
  return std::ranges::any_of(sources_, [&](const auto& one) { return one.second.last + one.second.period >= time; });
}

Judgment SignsOfLife::judge(const PowerClaim& claim, Instant now) const {
  using enum Judgment::Kind;
  Judgment judgment;
  bool is_superseded = false;
  for (const auto& [source, series] : sources_) {
    // After a real power loss the node was silent before the call, so that failover never waits this long.
    const auto patience = series.last > claim.called_at ? std::max(series.period, shortest_outage) : series.period;
    const auto silent_at = series.last + patience;
    if (now >= silent_at) continue;
    // No host boots within one period, so a series that began by then belongs to the boot that the call was aimed at.
    const bool is_same_boot = series.first <= claim.called_at + series.period;
    // After a reboot, the new boot is expected to answer.
    if (!is_same_boot && claim.kind == PowerClaim::Kind::rebooted) continue;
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
