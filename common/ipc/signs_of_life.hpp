// The part of the membership socket with which a client watches other nodes for signs of life.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/sign_of_life.hpp"

namespace relevo::ipc {

/// Returns the `control` command that replaces the client's watched nodes. An older daemon answers it with an error.
[[nodiscard]] std::string watch_nodes_command(const std::set<NodeId>& nodes);
/// Returns the nodes of such a command, or nothing for any other text.
[[nodiscard]] std::optional<std::set<NodeId>> parse_watch_nodes_command(std::string_view text);

/// Encodes the frame `sign_of_life`. It carries the monotonic time of the sign, so that a client that reads it late
/// still gets the right age.
[[nodiscard]] Bytes encode_sign_of_life(const SignOfLife& sign, Instant now);
/// Returns nothing if the frame is malformed, or if this release does not know its source.
[[nodiscard]] std::optional<SignOfLife> decode_sign_of_life(BytesView bytes, Instant now);

}  // namespace relevo::ipc
