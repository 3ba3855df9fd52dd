// See local_time.hpp.
#include "common/io/local_time.hpp"

#include <ctime>

namespace relevo::io {

std::tm local_calendar(WallTime at) {
  const std::time_t seconds = at.seconds;
  std::tm local{};
  localtime_r(&seconds, &local);
  return local;
}

std::chrono::seconds utc_offset(WallTime at) { return std::chrono::seconds(local_calendar(at).tm_gmtoff); }

LocalTime local_time(WallTime at) { return {at, utc_offset(at)}; }

LocalTime local_now() { return local_time(WallTime{std::time(nullptr)}); }

}  // namespace relevo::io
