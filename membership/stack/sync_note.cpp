// The bytes of a sync note; see sync_note.hpp.
#include "membership/stack/sync_note.hpp"

namespace relevo::stack {

namespace {
/// The bits of the byte after the level.
constexpr unsigned can_wait_for_grace_bit = 1, has_short_jitter_bit = 2, has_had_quorum_bit = 4;
}  // namespace

Bytes encode(const SyncNote& note) {
  Writer out;
  out.bytes(note.quorum);
  const auto its = note.configuration.value_or(reload::Standpoint{});
  out.u64(its.in_force.version);
  out.u64(its.in_force.digest);
  out.u8(its.backing);
  out.u8(note.level);
  out.u8(static_cast<std::uint8_t>((note.can_wait_for_grace ? can_wait_for_grace_bit : 0U) |
                                   (note.has_short_jitter ? has_short_jitter_bit : 0U) |
                                   (note.has_had_quorum ? has_had_quorum_bit : 0U)));
  return out.take();
}

SyncNote decode_sync_note(BytesView bytes) {
  Reader in(bytes);
  SyncNote note;
  const auto quorum = in.bytes();
  if (in.ok()) note.quorum = {quorum.begin(), quorum.end()};
  reload::Standpoint its;
  its.in_force.version = in.u64();
  its.in_force.digest = in.u64();
  its.backing = in.u8();
  if (in.ok()) note.configuration = its;
  const auto level = in.u8();
  if (in.ok()) note.level = level;
  const unsigned flags = in.u8();
  note.can_wait_for_grace = (flags & can_wait_for_grace_bit) != 0;
  note.has_short_jitter = (flags & has_short_jitter_bit) != 0;
  note.has_had_quorum = (flags & has_had_quorum_bit) != 0;
  return note;
}

}  // namespace relevo::stack
