// Fuzz target: a state that was read is stored unchanged, and the notifier can decide from it.
#include <cstdint>
#include <cstdlib>

#include "common/base/bytes.hpp"
#include "resmgr/notifier/notifier.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::notifier;
  auto state = decode_state(relevo::as_text({data, size}));
  if (!state) return 0;
  if (decode_state(encode_state(*state)) != state) std::abort();
  Observation seen;
  seen.now_ms = 1'800'000'000'000;
  if (decide(*state, seen, {}).count() <= 0 || delivery_delay(*state, seen.now_ms).count() < 0) std::abort();
  return 0;
}
