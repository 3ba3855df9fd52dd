// Decodes arbitrary bytes as the reports of Corosync's libraries, and as a sequence of events for libcpg.
#include <cstdint>
#include <tuple>

#include "common/base/assert.hpp"
#include "common/ipc/library_report.hpp"
#include "membership/corosync/group_translator.hpp"
#include "membership/corosync/key_map.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const BytesView bytes(data, size);
  if (const auto report = ipc::decode_library_report(bytes))
    RELEVO_ASSERT(ipc::decode_library_report(encode(*report)).value() == *report);
  std::ignore = corosync::parse_key_map(as_text(bytes));

  // Each event has two bytes. The first selects a sender or a new view, and the second has the flags or the members.
  constexpr std::uint32_t nodes = 4;
  corosync::GroupTranslator translator({NodeId(0), 0}, false);
  unsigned members = 0;
  for (Reader in(bytes); in.left() >= 2;) {
    const std::uint32_t sender = in.u8() % (nodes + 1);
    const auto value = in.raw(1);
    ipc::GroupView view;
    for (std::uint32_t node = 0; node < nodes; ++node) {
      const bool was_member = (members >> node & 1U) != 0, is_member = (unsigned{value[0]} >> node & 1U) != 0;
      if (is_member) view.members.push_back({NodeId(node), 0});
      if (is_member && !was_member) view.joined.push_back({NodeId(node), 0});
      if (was_member && !is_member) view.left.push_back({{NodeId(node), 0}});
    }
    view.pids.resize(view.members.size());
    if (sender == nodes) {
      translator.on_view(view);
      members = value[0];
    } else {
      translator.on_message({"", {NodeId(sender), 0}, false, value});
    }
  }
  // After the member has left, no reserved place holds back an event.
  translator.on_view({});
  while (translator.pop()) continue;
  RELEVO_ASSERT(translator.queued_bytes() == 0);
  return 0;
}
