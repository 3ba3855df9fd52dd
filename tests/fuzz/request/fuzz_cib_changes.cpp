// Fuzz target for the `cib_changes` of a subscriber's event. The input is the previous CIB, a form feed, and a text.
// The text is used as an event, and as the next CIB.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/io/unix_socket.hpp"
#include "resmgr/client/differences.hpp"
#include "resmgr/client/protocol.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const auto input = as_text(BytesView(data, size));
  const auto previous = input.substr(0, input.find('\f'));
  const auto text = input.substr(std::min(previous.size() + 1, input.size()));

  if (const auto event = resmgr::read_json(text)) {
    const auto snapshot = resmgr::snapshot_from_event(*event, previous);
    if (snapshot ? snapshot->cib.size() > io::max_frame : snapshot.error().reason.empty()) std::abort();
  }

  const auto rebuilt = resmgr::snapshot_from_event({{"cib_changes", resmgr::cib_changes(previous, text)}}, previous);
  if (!rebuilt || rebuilt->cib != text) std::abort();
  return 0;
}
