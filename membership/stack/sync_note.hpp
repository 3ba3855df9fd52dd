// What a member says of itself when a ring is complete: a part for each room that wants to be known. For this folder.
#pragma once

#include "common/base/bytes.hpp"
#include "membership/reload/settle.hpp"

namespace relevo::stack {

struct SyncNote {
  Bytes quorum;                                   ///< quorum::Info, encoded
  std::optional<reload::Standpoint> configuration;  ///< unknown when it could not be read
  std::uint8_t level = 0;                           ///< of the member's release: level.hpp. 0 if it sends none
  bool can_wait_for_grace = false;                  ///< the member has the long timers of timers.cpp
  bool has_short_jitter = false;                    ///< its timeouts grow by at most 200 ms, and not by 400 ms
  bool has_had_quorum = false;                      ///< since its start; earlier releases never set this
};
[[nodiscard]] Bytes encode(const SyncNote& note);
/// Any bytes are safe; parts behind those known here are left alone, so that later versions may add some.
[[nodiscard]] SyncNote decode_sync_note(BytesView bytes);

}  // namespace relevo::stack
