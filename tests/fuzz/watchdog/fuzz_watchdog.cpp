// Decodes arbitrary bytes as each packet, command and file of watchdog fencing, and passes them to an armed core.
#include <cstdint>
#include <tuple>

#include "common/base/assert.hpp"
#include "membership/watchdog/checksum.hpp"
#include "membership/watchdog/core.hpp"
#include "membership/watchdog/records.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  using namespace relevo::watchdog;
  const BytesView bytes(data, size);
  if (const auto message = decode_packet(bytes)) RELEVO_ASSERT(decode_packet(encode_packet(*message)).has_value());
  if (const auto state = decode_state(bytes)) RELEVO_ASSERT(decode_state(encode(*state)).has_value());
  std::ignore = parse_command(as_text(bytes));

  Writer file;
  file.u64(checksum(bytes));
  file.bytes(bytes);
  if (const auto promises = decode_promises(file.view())) RELEVO_ASSERT(decode_promises(encode(*promises)) == promises);
  if (const auto record = decode_armed_record(file.view()))
    std::ignore = timing_of(record->armed.arming.timers, record->armed.granted);
  if (const auto feed = decode_last_feed(file.view())) RELEVO_ASSERT(decode_last_feed(encode(*feed)) == feed);
  std::ignore = decode_reset_records(file.view());

  const NodeId self(1), peer(2), target(3);
  const Instant now(1h);
  Membership membership;
  membership.votes = {{self, 1}, {peer, 1}, {target, 1}};
  membership.members = {self, peer};
  membership.quorate = true;
  membership.bases.settled = {.expected = 3, .deciders = membership.votes};
  Core core({.self = self, .promises = {{self, {6s}}, {target, {6s}}}, .running = Armed{.granted = {3s, 2s}}}, now);
  for (const auto& input : {Input(Settings{.enabled = true}), Input(membership), Input(FenceRequest{target})})
    std::ignore = core.step(input, now);
  for (const auto& result : core.step(Packet{peer, {bytes.begin(), bytes.end()}}, now + 1s).fence_results)
    RELEVO_ASSERT(!result.status);  // No packet from a third node can end the wait early.
  return 0;
}
