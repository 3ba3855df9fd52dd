// Passes the errors of a `relevo` command to the program that has started it, with their codes and arguments.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/message/message.hpp"

namespace relevo::cli {

/// A parent asks for encoded errors by setting this environment variable to its own PID. The processes that inherit the
/// variable have another parent, and print plain text.
inline constexpr const char* error_reader_variable = "RELEVO_ERROR_READER";

/// Returns the line that this process must print for an error, if its parent has asked for encoded errors.
[[nodiscard]] std::optional<std::string> encoded_error_line(const UserMessage& error);
/// Returns the lines of a command's output as one message. A line that is not encoded stays verbatim text.
[[nodiscard]] UserMessage decode_error_lines(std::string_view output);

}  // namespace relevo::cli
