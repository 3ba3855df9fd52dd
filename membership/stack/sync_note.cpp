// The bytes of a sync note; see sync_note.hpp.
#include "membership/stack/sync_note.hpp"

namespace relevo::stack {

Bytes encode(const SyncNote& note) {
  Writer out;
  out.bytes(note.quorum);
  const auto its = note.configuration.value_or(reload::Standpoint{});
  out.u64(its.in_force.version);
  out.u64(its.in_force.digest);
  out.u8(its.backing);
  if (note.level != 0) out.u8(note.level);
  if (note.level != 0 && note.can_wait_for_grace) out.u8(1);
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
  note.can_wait_for_grace = (in.u8() & 1U) != 0;
  return note;
}

}  // namespace relevo::stack
