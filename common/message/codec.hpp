// Encodes messages for files and sockets. The format is JSON: a string for verbatim text, and otherwise an array of the
// code and the arguments.
//
// Always store or send the English text beside the encoded message. Earlier releases read only that text, and this
// release falls back to it when a later one uses a code that it does not know.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "common/message/message.hpp"

namespace relevo {

/// A message that is nested more deeply is encoded as its English text from that depth on.
inline constexpr int max_message_depth = 16;

/// Returns the message as a JSON value, such as `["edit.resource_missing", "web"]`.
[[nodiscard]] nlohmann::json message_to_json(const UserMessage& message);
/// Returns the message that `json` encodes. Returns `text` verbatim if `json` is null, malformed or has an unknown
/// code.
[[nodiscard]] UserMessage message_from_json(const nlohmann::json& json, std::string_view text);

/// Returns message_to_json() as one line of text.
[[nodiscard]] std::string encode_message(const UserMessage& message);
/// Parses the result of encode_message(). Accepts any bytes, and falls back to `text` like message_from_json().
[[nodiscard]] UserMessage decode_message(std::string_view encoded, std::string_view text);

}  // namespace relevo
