// The frame types on the local sockets of relevo-hostd. Each payload is a JSON object in UTF-8.
//
// An error may have the member "typed" beside its English text. common/message/codec.hpp defines its format.
#pragma once

#include <cstdint>

namespace relevo::cli::hostd::protocol {

inline constexpr std::uint16_t frame_request = 1;   ///< a request: {"what", "words"}, the operation and its arguments
inline constexpr std::uint16_t frame_progress = 2;  ///< progress for the user: {"line"}, or {"trouble"} for an error
inline constexpr std::uint16_t frame_reply = 3;     ///< the final reply: {"status", "answer"}, with an HTTP status code

/// The default TCP port on which relevo-hostd serves other hosts and browsers.
inline constexpr std::uint16_t default_port = 2224;

}  // namespace relevo::cli::hostd::protocol
