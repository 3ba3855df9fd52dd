// The header of a frame on a local socket.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "common/base/bytes.hpp"

namespace relevo::io {

/// The size of a header, in bytes.
constexpr std::size_t header_size = 6;

/// What precedes the payload of a frame.
struct FrameHeader {
  std::size_t length = 0;  ///< of the payload
  std::uint16_t type = 0;
};

[[nodiscard]] inline std::array<std::uint8_t, header_size> encode_frame_header(FrameHeader header) {
  std::array<std::uint8_t, header_size> bytes{};
  for (std::size_t i = 0; i < 4; ++i) bytes[i] = static_cast<std::uint8_t>(header.length >> (8 * i));
  bytes[4] = static_cast<std::uint8_t>(header.type);
  bytes[5] = static_cast<std::uint8_t>(header.type >> 8U);
  return bytes;
}

/// `bytes` must have at least `header_size` bytes.
[[nodiscard]] inline FrameHeader decode_frame_header(BytesView bytes) {
  Reader reader(bytes.first(header_size));
  return {reader.u32(), reader.u16()};
}

}  // namespace relevo::io
