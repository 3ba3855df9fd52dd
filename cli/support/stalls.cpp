// Reads the keys `stats.schedmiss.*` in the statistics of the membership daemon.
#include "cli/support/stalls.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"

namespace relevo::cli {

std::int64_t longest_stall_ms(const nlohmann::json& statistics, WallTime now, Duration window) {
  std::int64_t longest = 0;
  for (int i = 0;; ++i) {
    const auto read = [&](const char* name) -> std::int64_t {
      const auto entry = statistics.find(fmt::format("stats.schedmiss.{}.{}", i, name));
      if (entry == statistics.end() || !entry->contains("value") || !entry->at("value").is_string()) return 0;
      const auto text = entry->at("value").get<std::string>();
      return parse_int(text.substr(0, text.find('.'))).value_or(0);
    };
    // The newest stall is first.
    const auto at_ms = read("timestamp");
    if (at_ms == 0 || at_ms < now.seconds * 1000 - to_ms(window)) return longest;
    longest = std::max(longest, read("delay"));
  }
}

}  // namespace relevo::cli
