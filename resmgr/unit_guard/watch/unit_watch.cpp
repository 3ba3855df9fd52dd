// Turns the facts into the words `KIND=UNIT`, which cib::notices() renders.
#include "resmgr/unit_guard/watch/unit_watch.hpp"

#include <algorithm>
#include <utility>

namespace relevo::unit_guard {

UnitWatch::Output UnitWatch::step(const std::map<std::string, UnitFacts>& units, Instant now) {
  constexpr std::size_t max_notice_size = 2048;
  Output out;
  const auto previous = std::exchange(since_, {});
  const auto report = [&](const char* kind, const std::string& unit, Duration delay) {
    const auto word = std::string(kind) + "=" + unit;
    const auto known = previous.find(word);
    const auto due = (since_[word] = known == previous.end() ? now : known->second) + delay;
    if (now < due)
      out.due = std::min(due, out.due.value_or(due));
    else if (out.notice.size() < max_notice_size)
      out.notice += out.notice.empty() ? word : " " + word;
    return now >= due;
  };
  for (const auto& [unit, facts] : units) {
    if (facts.has_override) report("override", unit, 0s);
    if (facts.has_guard_failed) report("failure", unit, 0s);
    if (facts.awaits_upgrade) report("upgrade", unit, 1s);
    if (facts.has_permission && !facts.is_running && !facts.awaits_upgrade) report("permission", unit, 3s);
    // The notice of a manual copy keeps the cluster from starting another one, so it must not wait.
    if (facts.is_running && !facts.is_expected && report("copy", unit, facts.has_override ? 0ms : 500ms))
      (facts.has_override ? out.manual_copies : out.copies).push_back(unit);
  }
  return out;
}

}  // namespace relevo::unit_guard
