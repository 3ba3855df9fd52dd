// Encodes, decodes and prints the sectors of an SBD device.
#include "common/sbd/format.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/sbd.hpp"

namespace relevo::sbd {
namespace {

constexpr std::string_view signature = "SBD_SBD_";
constexpr std::uint8_t major_version = 2;
constexpr std::size_t min_sector_size = 512;
/// A name sector and a mailbox both consist of one byte and a zero-terminated name.
constexpr std::size_t record_size = 1 + max_name_length + 1;
constexpr std::array<std::string_view, 6> message_names{"clear", "test", "reset", "off", "exit", "crashdump"};

void write_big_endian(Writer& out, std::int64_t value) {
  for (int shift = 24; shift >= 0; shift -= 8) out.u8(static_cast<std::uint8_t>(value >> shift));
}

std::uint32_t read_big_endian(Reader& in) {
  std::uint32_t value = 0;
  for (const auto byte : in.raw(4)) value = (value << 8U) | byte;
  return value;
}

Bytes encode_record(std::uint8_t first_byte, std::string_view name, std::size_t sector_size) {
  Bytes sector(sector_size);
  sector.at(0) = first_byte;
  std::ranges::copy(as_bytes(name.substr(0, max_name_length)), sector.begin() + 1);
  return sector;
}

std::string name_in_record(BytesView sector) {
  const auto field = as_text(sector.subspan(1, max_name_length));
  return std::string(field.substr(0, field.find('\0')));
}

}  // namespace

bool is_fence_request(MessageType type) {
  return type == MessageType::reset || type == MessageType::off || type == MessageType::crashdump;
}

std::string_view name_of(MessageType type) { return message_names.at(static_cast<std::size_t>(type)); }

Result<MessageType> parse_message_type(std::string_view name) {
  const auto* found = std::ranges::find(message_names, name);
  if (found == message_names.end()) return fail(ErrorKind::invalid, msg::sbd::message_type_invalid(name));
  return static_cast<MessageType>(found - message_names.begin());
}

Status check_node_name(std::string_view name) {
  const auto is_blank_or_control = [](unsigned char c) { return c <= ' ' || c == 0x7f; };
  if (name.empty() || name.size() > max_name_length || std::ranges::any_of(name, is_blank_or_control))
    return fail(ErrorKind::invalid, msg::sbd::node_name_invalid(name, max_name_length));
  return {};
}

Status check_timeouts(const Timeouts& timeouts) {
  if (timeouts.watchdog.count() < 1 ||
      std::max({timeouts.watchdog, timeouts.allocate, timeouts.loop, timeouts.msgwait}) > max_timeout)
    return fail(ErrorKind::invalid, msg::sbd::timeouts_out_of_range(max_timeout.count()));
  if (timeouts.msgwait <= timeouts.watchdog)
    return fail(ErrorKind::invalid, msg::sbd::msgwait_too_short(timeouts.msgwait.count(), timeouts.watchdog.count()));
  return {};
}

Bytes encode_header(const Header& header) {
  Writer out;
  out.raw(as_bytes(signature));
  out.u8(major_version);
  out.u8(header.slot_count);
  out.u16(0);
  write_big_endian(out, header.sector_size);
  const auto& timeouts = header.timeouts;
  for (const auto timeout : {timeouts.watchdog, timeouts.allocate, timeouts.loop, timeouts.msgwait})
    write_big_endian(out, timeout.count());
  out.u8(header.minor_version);
  out.raw(header.uuid);
  auto sector = out.take();
  sector.resize(header.sector_size);
  return sector;
}

Bytes encode_slot_name(std::string_view node, std::size_t sector_size) { return encode_record(1, node, sector_size); }

Bytes encode_mailbox(const Mailbox& mailbox, std::size_t sector_size) {
  return encode_record(static_cast<std::uint8_t>(mailbox.type), mailbox.sender, sector_size);
}

Result<Header> decode_header(BytesView sector) {
  Reader in(sector);
  if (as_text(in.raw(signature.size())) != signature) return fail(ErrorKind::not_found, msg::sbd::not_initialized());
  Header header;
  const auto version = in.u8();
  header.slot_count = in.u8();
  in.u16();
  header.sector_size = read_big_endian(in);
  auto& timeouts = header.timeouts;
  for (auto* timeout : {&timeouts.watchdog, &timeouts.allocate, &timeouts.loop, &timeouts.msgwait})
    *timeout = std::chrono::seconds(read_big_endian(in));
  header.minor_version = in.u8();
  std::ranges::copy(in.raw(header.uuid.size()), header.uuid.begin());
  if (sector.size() < min_sector_size || version != major_version || header.slot_count == 0)
    return fail(ErrorKind::invalid, msg::sbd::header_damaged());
  if (header.sector_size != sector.size())
    return fail(ErrorKind::invalid, msg::sbd::sector_size_mismatch(header.sector_size, sector.size()));
  return header;
}

Result<Mailbox> decode_mailbox(BytesView sector) {
  if (sector.size() < min_sector_size || sector[0] >= message_names.size() ||
      std::ranges::any_of(sector.subspan(record_size), [](std::uint8_t byte) { return byte != 0; }))
    return fail(ErrorKind::invalid, msg::sbd::mailbox_damaged());
  return Mailbox{static_cast<MessageType>(sector[0]), name_in_record(sector)};
}

std::vector<Slot> decode_slots(BytesView sectors, std::size_t sector_size) {
  std::vector<Slot> slots;
  if (sector_size < min_sector_size) return slots;
  Reader in(sectors);
  for (std::size_t index = 0; in.left() >= 2 * sector_size; ++index) {
    const auto name = in.raw(sector_size);
    const auto message = in.raw(sector_size);
    if (name[0] == 0) continue;
    const auto mailbox = decode_mailbox(message);
    slots.push_back({index, name_in_record(name), mailbox ? std::optional(*mailbox) : std::nullopt});
  }
  return slots;
}

const Slot* find_slot(const std::vector<Slot>& slots, std::string_view node) {
  const auto found =
      std::ranges::find_if(slots, [&](const Slot& slot) { return equals_ignoring_case(slot.node, node); });
  return found == slots.end() ? nullptr : &*found;
}

std::size_t first_free_slot(const std::vector<Slot>& slots) {
  std::size_t index = 0;
  while (index < slots.size() && slots[index].index == index) ++index;
  return index;
}

std::string uuid_text(const Uuid& uuid) {
  const auto group = [&](std::size_t offset, std::size_t size) { return to_hex(uuid.data() + offset, size); };
  return join({group(0, 4), group(4, 2), group(6, 2), group(8, 2), group(10, 6)}, "-");
}

std::string dump_text(const Header& header, std::string_view device) {
  auto text = fmt::format("==Dumping header on disk {}\n", device);
  const auto add = [&text](const char* label, const auto& value) { text += fmt::format("{:<19}: {}\n", label, value); };
  add("Header version", fmt::format("{}.{}", major_version, header.minor_version));
  if (header.minor_version > 0) add("UUID", uuid_text(header.uuid));
  add("Number of slots", header.slot_count);
  add("Sector size", header.sector_size);
  add("Timeout (watchdog)", header.timeouts.watchdog.count());
  add("Timeout (allocate)", header.timeouts.allocate.count());
  add("Timeout (loop)", header.timeouts.loop.count());
  add("Timeout (msgwait)", header.timeouts.msgwait.count());
  return text + fmt::format("==Header on disk {} is dumped\n", device);
}

std::string list_text(const std::vector<Slot>& slots) {
  std::string text;
  for (const auto& slot : slots)
    text +=
        fmt::format("{}\t{}\t{}\t{}\n", slot.index, slot.node, slot.mailbox ? name_of(slot.mailbox->type) : "undefined",
                    slot.mailbox ? slot.mailbox->sender : "");
  return text;
}

}  // namespace relevo::sbd
