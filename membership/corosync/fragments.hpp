// The format of a libcpg message in a process group: one or more fragments, each with one byte of flags in front.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "common/base/bytes.hpp"
#include "common/ipc/membership.hpp"

namespace relevo::corosync {

/// A receiver that does not dispatch is disconnected at twice this size.
inline constexpr std::size_t max_message = std::size_t{16} << 20U;
/// The data in one fragment.
inline constexpr std::size_t max_fragment = ipc::max_multicast - 1;
inline constexpr std::uint8_t first_fragment = 1, last_fragment = 2;

/// Returns the fragment that begins at `offset` in the message. An empty message has one fragment.
[[nodiscard]] inline Bytes fragment_at(BytesView message, std::size_t offset, std::size_t size = max_fragment) {
  const auto data = message.subspan(offset, std::min(size, message.size() - offset));
  const bool is_last = offset + data.size() == message.size();
  Bytes fragment;
  fragment.reserve(data.size() + 1);
  fragment.push_back(static_cast<std::uint8_t>((offset == 0 ? first_fragment : 0U) | (is_last ? last_fragment : 0U)));
  fragment.insert(fragment.end(), data.begin(), data.end());
  return fragment;
}

}  // namespace relevo::corosync
