// Shortens long seeded tests in the sanitizer build, which is unoptimised and many times slower.
#pragma once

namespace relevo::test {

/// Returns `count`, or a tenth of it under AddressSanitizer. Use it for a number of seeds and for totals that depend on
/// it.
template <typename Number>
constexpr Number scaled(Number count) {
#ifdef __SANITIZE_ADDRESS__
  return count / 10;
#else
  return count;
#endif
}

}  // namespace relevo::test
