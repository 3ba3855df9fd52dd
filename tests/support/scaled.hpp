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

/// The step of a loop over all cases. Under AddressSanitizer, the loop visits every seventh case. The step is odd, so
/// that each bit of the case number still takes both values.
inline constexpr unsigned case_step = scaled(10) == 10 ? 1 : 7;

}  // namespace relevo::test
