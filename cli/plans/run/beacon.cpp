// A beacon is one line of words: the digest, the nonce, the echo, and the flags as a number.
#include "cli/plans/run/beacon.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::cli::run_file {

std::string encode(const Beacon& beacon) {
  const unsigned flags = (beacon.needs_answer ? 1U : 0U) | (beacon.hears_all ? 2U : 0U) |
                         (beacon.is_restarting ? 4U : 0U) | (beacon.is_starting ? 8U : 0U);
  return fmt::format("{} {} {} {}", beacon.digest, beacon.nonce, beacon.echo, flags);
}

std::optional<Beacon> decode_beacon(std::string_view text) {
  const auto parts = words(text);
  if (parts.size() < 4) return std::nullopt;
  const auto nonce = parse_uint(parts[1]), echo = parse_uint(parts[2]), flags = parse_uint(parts[3]);
  if (!nonce || !echo || !flags) return std::nullopt;
  return Beacon{parts[0],          *nonce, *echo, (*flags & 1U) != 0, (*flags & 2U) != 0, (*flags & 4U) != 0,
                (*flags & 8U) != 0};
}

}  // namespace relevo::cli::run_file
