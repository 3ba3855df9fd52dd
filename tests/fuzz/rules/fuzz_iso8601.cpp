// Parses the input as an ISO 8601 duration and period. The bounds of a period must survive formatting and parsing.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "resmgr/rules/iso8601.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::rules;
  const std::string input(data, data + size);
  if (const auto span = parse_span(input); span && format_span(*span).empty()) std::abort();
  const auto period = parse_period(input, {relevo::WallTime{1'700'000'000}, std::chrono::hours(1)});
  if (!period) return 0;
  for (const auto& time : {period->start, period->end}) {
    // The text has no seconds in its offset.
    if (!is_supported_time(time) || time.utc_offset.count() % 60 != 0) continue;
    const auto again = parse_date(format_time(time, DateForm::calendar));
    if (!again || *again != time.at) std::abort();
  }
  return 0;
}
