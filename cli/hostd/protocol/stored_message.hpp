// Stores a message in a JSON object of the relevo-hostd protocol, and reads it back. The commands and the daemon share
// this code.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "common/message/message.hpp"

namespace relevo::cli::hostd::protocol {

/// Returns `object` with the English text of `message` in `text_member`, and its code and arguments in "typed". Earlier
/// releases read only the text. Verbatim text needs no "typed".
[[nodiscard]] nlohmann::json with_message(nlohmann::json object, const char* text_member, const UserMessage& message);
/// Returns the message that with_message() stored. Returns `fallback` if the text is missing, and an empty message if
/// the text is empty. Safe for untrusted input.
[[nodiscard]] UserMessage stored_message(const nlohmann::json& object, const char* text_member,
                                         const UserMessage& fallback = {});

}  // namespace relevo::cli::hostd::protocol
