// Reads the fence delays from the configuration.
#include "resmgr/fencer/delays.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/model/fence_parameters.hpp"

namespace relevo::fencer {
namespace {

using std::chrono::milliseconds;

/// The time that the peer's device gets to cut the power after the peer's own delay.
constexpr milliseconds time_for_device = std::chrono::seconds(10);

milliseconds duration_in(std::string_view text) { return parse_duration(text).value_or(milliseconds(0)); }

/// Returns the sum of all delays of the level's devices.
DelayRange delay_of(const Level& level, const std::string& target) {
  DelayRange sum;
  for (const auto& device : level) {
    const auto& parameters = device.runners.front().parameters;
    const auto range = delay_range(parameters, target);
    sum.least += range.least + agent_delay(parameters);
    sum.most += range.most + agent_delay(parameters);
  }
  return sum;
}

/// The delays with which one node fences the other.
struct Delays {
  DelayRange first;
  milliseconds longest{0};  ///< of any level
};

Delays delays_of(const cib::Document& document, const std::string& runner, const std::string& target, WallTime now) {
  Delays delays;
  const auto levels = fencing_levels_for(document, {target, false, {runner}}, now).levels;
  if (!levels.empty()) delays.first = delay_of(levels.front(), target);
  for (const auto& level : levels) delays.longest = std::max(delays.longest, delay_of(level, target).most);
  return delays;
}

bool is_power_level(const Level& level) { return !level.empty() && std::ranges::all_of(level, cuts_power); }

}  // namespace

milliseconds agent_delay(const Parameters& parameters) { return duration_in(option(parameters, "delay")); }

const Device* device_that_overlaps(const std::vector<Level>& levels) {
  const auto later = std::ranges::find_if_not(levels, is_power_level);
  if (later == levels.begin() || later == levels.end() || later->size() != 1) return nullptr;
  const auto& device = later->front();
  // The implicit watchdog applies only to a node that no device accepts.
  if (!device.self_fencing || device.is_fallback || device.runners.empty()) return nullptr;
  return parse_bool(option(device.runners.front().parameters, "crashdump")).value_or(false) ? nullptr : &device;
}

DelayRange delay_range(const Parameters& parameters, const std::string& target) {
  // pcmk_delay_base is either one duration or a map from node names to durations.
  const auto configured = option(parameters, "pcmk_delay_base");
  const auto base = duration_in(entry_for(configured, target).value_or(std::string(configured)));
  // pcmk_delay_max limits the sum of the fixed and the random delay.
  const auto limit = duration_in(option(parameters, "pcmk_delay_max"));
  return limit.count() > 0 ? DelayRange{std::min(base, limit), limit} : DelayRange{base, base};
}

Race race_between(const cib::Document& document, const std::string& self, const std::string& peer,
                  std::chrono::seconds disk_delay, WallTime now) {
  // One device can fail at once while the other takes the whole first try.
  constexpr auto deciding_gap = first_try + std::chrono::seconds(2);
  const auto own = delays_of(document, self, peer, now), other = delays_of(document, peer, self, now);
  const auto by_priority = std::chrono::ceil<milliseconds>(cib::duration_option(document, "priority-fencing-delay"));
  return {std::max(own.longest, other.longest) + by_priority + disk_delay + time_for_device,
          own.first.least >= other.first.most + deciding_gap || other.first.least >= own.first.most + deciding_gap};
}

std::optional<Duration> takeover_time(const cib::Document& document, const FenceTarget& target,
                                      const WatchdogTimes& times, WallTime now) {
  auto levels = fencing_levels_for(document, target, now).levels;
  auto begins = times.until_fence;
  for (; !levels.empty(); levels.erase(levels.begin())) {
    const auto* overlapping = device_that_overlaps(levels);
    const auto& level = levels.front();
    begins += delay_of(level, target.node).most;
    if (overlapping != nullptr) begins += first_try + delay_of({*overlapping}, target.node).most;
    if (overlapping != nullptr || std::ranges::any_of(level, &Device::self_fencing)) break;
    const auto& parameters = level.front().runners.front().parameters;
    const auto own_timeout = parse_duration(model::value_in(parameters, "pcmk_reboot_timeout"));
    begins += own_timeout ? Duration(*own_timeout) : cib::duration_option(document, "stonith-timeout");
  }
  // A device that has accepted the node rules the implicit watchdog out.
  if (levels.empty() || (levels.front().front().is_fallback && begins != times.until_fence)) return std::nullopt;
  // Without disks, the wait counts from the failure. With disks, it counts from the write.
  if (!times.has_disks) return std::max(begins, times.wait);
  const auto id_of = [&](const std::string& name) {
    return document.section("nodes").find_child_by_attribute("uname", name.c_str()).attribute("id").as_uint();
  };
  const bool yields = std::ranges::any_of(target.online, [&](const std::string& peer) {
    return id_of(peer) > id_of(target.node) && !race_between(document, peer, target.node, {}, now).is_decided;
  });
  return begins + (yields ? times.disk_delay : Duration::zero()) + times.wait;
}

}  // namespace relevo::fencer
