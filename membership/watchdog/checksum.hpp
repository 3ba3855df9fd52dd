// A checksum that is the same on all nodes and in all releases. It does not protect against forgery.
#pragma once

#include <cstdint>
#include "common/base/bytes.hpp"
#include "common/base/rng.hpp"

namespace relevo::watchdog {

[[nodiscard]] inline std::uint64_t checksum(BytesView bytes) {
  std::uint64_t sum = 0;
  for (const auto byte : bytes) sum = Rng(sum ^ byte).next();
  return sum;
}

}  // namespace relevo::watchdog
