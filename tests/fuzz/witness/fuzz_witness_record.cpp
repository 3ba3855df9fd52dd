// Fuzz target: bytes as an object in the store, as a node's files, as the peer's statement and as a local report.
// Whatever is accepted must survive a round trip.
#include <cstdint>
#include <cstdlib>

#include "common/witness/manager_report.hpp"
#include "membership/witness/saved.hpp"
#include "membership/witness/statement.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::witness;
  const relevo::BytesView bytes(data, size);
  const std::string text(relevo::as_text(bytes));
  const auto record = record_in({.kind = Answer::Kind::done, .body = text}, {1, 2});
  if (record && create_request(*record).body != text) std::abort();
  if (const auto saved = decode_saved(bytes); saved && decode_saved(encode(*saved)) != saved) std::abort();
  if (const auto hold = decode_hold(bytes); hold && decode_hold(encode(*hold)) != hold) std::abort();
  if (const auto sent = decode_statement(bytes); sent && decode_statement(encode(*sent)) != sent) std::abort();
  if (const auto report = parse_manager_report(text); report && parse_manager_report(to_command(*report)) != report)
    std::abort();
  return 0;
}
