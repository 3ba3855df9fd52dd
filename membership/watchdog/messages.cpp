// A packet is a type byte, the stamp, and the other fields in the order of their declaration.
#include "membership/watchdog/messages.hpp"

#include <utility>
#include "common/watchdog/fields.hpp"

namespace relevo::watchdog {

namespace {

void write_fields(Writer& out, const VouchRequest& request) {
  out.u64(request.rules);
  out.boolean(request.promise.has_value());
  if (request.promise) write_promise(out, *request.promise);
  out.text(request.boot_id);
  out.bytes(encode(request.state));
}

void write_fields(Writer& out, const Vouch& vouch) {
  out.u64(vouch.rules);
  out.u32(vouch.ring.rep.value);
  out.u64(vouch.ring.seq);
  out.boolean(vouch.withdrawal_stored);
}

void write_fields(Writer& out, const FenceQuery& query) {
  out.u32(query.target.value);
  out.u8(static_cast<std::uint8_t>(query.action));
  out.text(query.boot_id);
}

void write_fields(Writer& out, const SilenceReport& report) {
  out.u32(report.target.value);
  out.u64(report.rules);
  write_duration(out, report.silence);
  write_promise(out, report.promise);
}

void write_fields(Writer& out, const IdleReport& report) { out.text(report.boot_id); }

std::optional<Message> read_request(Reader& in, const Stamp& stamp) {
  VouchRequest request{stamp, in.u64()};
  if (in.boolean()) request.promise = read_promise(in);
  request.boot_id = in.text();
  auto state = decode_node_state(in.bytes());
  if (!state) return std::nullopt;
  request.state = std::move(*state);
  return request;
}

std::optional<Message> read_packet(Reader& in) {
  const auto type = in.u8();
  const Stamp stamp{in.u64(), Instant(read_duration(in))};
  switch (type) {
    case 0:
      return read_request(in, stamp);
    case 1:
      return Vouch{stamp, in.u64(), RingId{NodeId(in.u32()), in.u64()}, in.boolean()};
    case 2:
      return FenceQuery{stamp, NodeId(in.u32()), read_enum(in, FenceAction::off), in.text()};
    case 3:
      return SilenceReport{stamp, NodeId(in.u32()), in.u64(), read_duration(in), read_promise(in)};
    case 4:
      return IdleReport{stamp, in.text()};
    default:
      return std::nullopt;
  }
}

}  // namespace

void write_promise(Writer& out, const Promise& promise) {
  write_duration(out, promise.wait);
  out.u8(promise.disks);
  out.text(promise.slot_name);
}

Promise read_promise(Reader& in) { return {read_duration(in), in.u8(), in.text()}; }

Bytes encode_packet(const Message& message) {
  Writer out;
  out.u8(static_cast<std::uint8_t>(message.index()));
  std::visit(
      [&](const auto& body) {
        out.u64(body.stamp.incarnation);
        write_duration(out, body.stamp.sent.time_since_epoch());
        write_fields(out, body);
      },
      message);
  return out.take();
}

std::optional<Message> decode_packet(BytesView bytes) {
  Reader in(bytes);
  auto message = read_packet(in);
  if (!in.ok()) return std::nullopt;
  return message;
}

}  // namespace relevo::watchdog
