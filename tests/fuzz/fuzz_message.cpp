// Decodes arbitrary bytes as a message. The result must render, and must survive another encoding.
#include <cstdint>
#include <string_view>

#include "common/base/assert.hpp"
#include "common/message/codec.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const auto message = decode_message({reinterpret_cast<const char*>(data), size}, "fallback");
  const auto again = decode_message(encode_message(message), "");
  RELEVO_ASSERT(again.text(Language::spanish) == message.text(Language::spanish));
  return 0;
}
