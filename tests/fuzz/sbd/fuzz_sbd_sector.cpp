// Fuzz target: a sector of an SBD device is rejected, or decodes to a value that survives encoding.
#include <cstdint>
#include <cstdlib>

#include "common/sbd/format.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const Bytes input(data, data + size);
  auto padded = input;
  padded.resize(512);
  for (const auto& sector : {input, padded}) {
    const auto header = sbd::decode_header(sector);
    if (header && sbd::decode_header(sbd::encode_header(*header)) != *header) std::abort();
    const auto mailbox = sbd::decode_mailbox(sector);
    if (mailbox && sbd::decode_mailbox(sbd::encode_mailbox(*mailbox, 512)) != *mailbox) std::abort();
  }
  (void)sbd::list_text(sbd::decode_slots(input, 512));
  return 0;
}
