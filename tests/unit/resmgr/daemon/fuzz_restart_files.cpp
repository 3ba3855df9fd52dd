// Fuzz target: any bytes as the restart state and as an agent record.
#include <cstdint>
#include <cstdlib>

#include "resmgr/daemon/agent_records.hpp"
#include "resmgr/daemon/restart_files.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const BytesView bytes(data, size);
  (void)resmgr::parse_agent_record(as_text(bytes));
  if (const auto state = resmgr::decode_restart_state(bytes)) {
    const auto encoded = resmgr::encode(*state);
    const auto again = resmgr::decode_restart_state(encoded);
    if (!again || resmgr::encode(*again) != encoded) std::abort();
  }
  return 0;
}
