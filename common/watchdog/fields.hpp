// Encodes the field types that the messages and files of watchdog fencing share.
#pragma once

#include <algorithm>
#include <chrono>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"
#include "common/message/codec.hpp"

namespace relevo::watchdog {

inline void write_duration(Writer& out, Duration duration) { out.i64(duration.count()); }
/// Limits the result, so that sums of durations cannot overflow.
inline Duration read_duration(Reader& in) {
  return std::clamp<Duration>(Duration(in.i64()), Duration::zero(), std::chrono::years(20));
}
inline std::chrono::seconds read_seconds(Reader& in) {
  return std::chrono::floor<std::chrono::seconds>(read_duration(in));
}

inline void write_message(Writer& out, const UserMessage& message) {
  out.boolean(!message.empty());
  if (message.empty()) return;
  out.text(message.text());
  out.text(encode_message(message));
}
inline UserMessage read_message(Reader& in) {
  if (!in.boolean()) return {};
  const auto text = in.text();
  return decode_message(in.text(), text);
}

/// Returns the enumerator with the value zero if a later release has sent one beyond `last`.
template <class Enum>
Enum read_enum(Reader& in, Enum last) {
  const auto value = in.u8();
  return value <= static_cast<std::uint8_t>(last) ? static_cast<Enum>(value) : Enum{};
}

}  // namespace relevo::watchdog
