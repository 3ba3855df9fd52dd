// The on-disk format of an SBD device, which is compatible with the sbd program.
//
// Sector 0 is the header. Each slot has two sectors: the name of its node, and the mailbox of that node. Numbers are
// big-endian, and unused bytes are zero.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace relevo::sbd {

inline constexpr std::size_t max_devices = 3;
inline constexpr std::size_t max_name_length = 63;
inline constexpr std::chrono::seconds max_timeout{86400};

/// Returns how many of the configured devices are needed to start and to fence.
[[nodiscard]] constexpr std::size_t required_devices(std::size_t configured) { return configured / 2 + 1; }

/// The timeouts in a header, which apply to all nodes.
struct Timeouts {
  std::chrono::seconds watchdog{5}, allocate{2}, loop{1}, msgwait{10};
  bool operator==(const Timeouts&) const = default;
};

using Uuid = std::array<std::uint8_t, 16>;

/// The content of sector 0.
struct Header {
  std::uint32_t sector_size = 512;
  Timeouts timeouts{};
  Uuid uuid{};
  std::uint8_t slot_count = 255;
  std::uint8_t minor_version = 1;  ///< A header with minor version 0 has no UUID.
  bool operator==(const Header&) const = default;
};

/// The message in a mailbox. The values are stored on the device.
enum class MessageType : std::uint8_t { clear = 0, test = 1, reset = 2, off = 3, exit = 4, crashdump = 5 };

/// The content of a mailbox sector.
struct Mailbox {
  MessageType type = MessageType::clear;
  std::string sender{};
  bool operator==(const Mailbox&) const = default;
};

/// An allocated slot.
struct Slot {
  std::size_t index = 0;
  std::string node;
  std::optional<Mailbox> mailbox;  ///< empty if the sector is damaged
};

/// Return the sector numbers of a slot, and the number of sectors that a header describes.
[[nodiscard]] constexpr std::size_t name_sector(std::size_t slot) { return 1 + 2 * slot; }
[[nodiscard]] constexpr std::size_t mailbox_sector(std::size_t slot) { return 2 + 2 * slot; }
[[nodiscard]] constexpr std::size_t sector_count(const Header& header) { return name_sector(header.slot_count); }

/// Returns whether the message tells its receiver to fence itself: reset, off or crashdump.
[[nodiscard]] bool is_fence_request(MessageType type);
/// Convert between a message type and its name in commands.
[[nodiscard]] std::string_view name_of(MessageType type);
Result<MessageType> parse_message_type(std::string_view name);

/// Checks that a node name fits in a slot. Two names that were cut to fit could share one slot.
Status check_node_name(std::string_view name);
/// Checks that the timeouts are safe for fencing. In particular, msgwait must exceed the watchdog timeout.
Status check_timeouts(const Timeouts& timeouts);

/// Each of these returns one sector. A name must have passed check_node_name().
[[nodiscard]] Bytes encode_header(const Header& header);
[[nodiscard]] Bytes encode_slot_name(std::string_view node, std::size_t sector_size);
[[nodiscard]] Bytes encode_mailbox(const Mailbox& mailbox, std::size_t sector_size);

/// Decodes one whole sector. It does not call check_timeouts(), so that a header with unsafe timeouts can be shown.
/// Errors: not_found (no SBD signature), invalid.
Result<Header> decode_header(BytesView sector);
/// Decodes one whole sector. It rejects unknown types and stray bytes, so that foreign data is never taken for a
/// fence request.
Result<Mailbox> decode_mailbox(BytesView sector);
/// Decodes the sectors that follow the header, and returns the allocated slots.
[[nodiscard]] std::vector<Slot> decode_slots(BytesView sectors, std::size_t sector_size);

/// Returns the first slot of a node, without regard to case, or null.
[[nodiscard]] const Slot* find_slot(const std::vector<Slot>& slots, std::string_view node);
/// Returns the lowest index that is not in `slots`, which are sorted by index.
[[nodiscard]] std::size_t first_free_slot(const std::vector<Slot>& slots);

/// Returns the usual text form of a UUID.
[[nodiscard]] std::string uuid_text(const Uuid& uuid);
/// Return the output of `sbd dump` and of `sbd list` for one device.
[[nodiscard]] std::string dump_text(const Header& header, std::string_view device);
[[nodiscard]] std::string list_text(const std::vector<Slot>& slots);

}  // namespace relevo::sbd
