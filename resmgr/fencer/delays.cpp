// Reads the fence delays from the configuration.
#include "resmgr/fencer/delays.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::fencer {
namespace {

using std::chrono::milliseconds;

/// The time that the peer's device gets to cut the power after the peer's own delay.
constexpr milliseconds time_for_device = std::chrono::seconds(10);

milliseconds duration_in(std::string_view text) { return parse_duration(text).value_or(milliseconds(0)); }

/// Returns the longest delay of any level with which `runner` fences `target`.
milliseconds longest_delay(const cib::Document& document, const std::string& runner, const std::string& target,
                           WallTime now) {
  milliseconds longest{0};
  for (const auto& level : fencing_levels_for(document, {target, false, {runner}}, now).levels) {
    milliseconds sum{0};
    for (const auto& device : level) {
      const auto& parameters = device.runners.front().parameters;
      // Most agents have a parameter `delay`, which they apply themselves.
      sum += delay_range(parameters, target).most + duration_in(option(parameters, "delay"));
    }
    longest = std::max(longest, sum);
  }
  return longest;
}

}  // namespace

DelayRange delay_range(const Parameters& parameters, const std::string& target) {
  // pcmk_delay_base is either one duration or a map from node names to durations.
  const auto configured = option(parameters, "pcmk_delay_base");
  const auto base = duration_in(entry_for(configured, target).value_or(std::string(configured)));
  // pcmk_delay_max limits the sum of the fixed and the random delay.
  const auto limit = duration_in(option(parameters, "pcmk_delay_max"));
  return limit.count() > 0 ? DelayRange{std::min(base, limit), limit} : DelayRange{base, base};
}

milliseconds delay_without_carrier(const cib::Document& document, const std::string& self, const std::string& peer,
                                   WallTime now) {
  const auto by_priority = std::chrono::ceil<milliseconds>(cib::duration_option(document, "priority-fencing-delay"));
  return std::max(longest_delay(document, self, peer, now), longest_delay(document, peer, self, now)) + by_priority +
         time_for_device;
}

}  // namespace relevo::fencer
