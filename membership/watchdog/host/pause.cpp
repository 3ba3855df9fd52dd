// The file has one number: the value of `paused_until` for the last pause that has expired.
#include "membership/watchdog/host/pause.hpp"

#include <algorithm>
#include <utility>
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"

namespace relevo::watchdog {

Pause::Pause(io::Loop& loop, std::string path)
    : loop_(loop), path_(std::move(path)), last_ended_{parse_int(io::read_file(path_).value_or("")).value_or(0)} {}

void Pause::configure(std::optional<WallTime> until) {
  if (until == last_ended_) until.reset();
  if (until == until_) return;
  until_ = until;
  if (!until) return;
  constexpr std::int64_t year =
      std::chrono::seconds(std::chrono::years(1)).count();  // an Instant cannot hold every value
  deadline_ = loop_.now() + std::chrono::seconds(std::min(until->seconds - loop_.wall().seconds, 100 * year));
}

std::optional<WallTime> Pause::update() {
  if (!until_ || (*until_ > loop_.wall() && loop_.now() < deadline_)) return until_;
  last_ended_ = *std::exchange(until_, std::nullopt);
  loop_.offload(
      [path = path_, text = std::to_string(last_ended_.seconds)] {
        if (const auto written = io::write_file_durably(path, text, 0600); !written)
          log::write(Level::warning, written.error().reason);
      },
      [] {});
  return std::nullopt;
}

}  // namespace relevo::watchdog
