// Shows a command in help and usage texts under the name that the user typed.
// The source text names `relevo`, or the compatible tool that it describes.
#pragma once

#include <string>
#include <string_view>

namespace relevo::cli {

/// Records that the user reaches the command `written` as `typed`, for example `relevo resource` as `pcs resource`.
void set_typed_name(std::string written, std::string typed);

/// Applies the recorded names to the commands in `text`. A command starts a line, or follows a single quote, "Usage: "
/// or "Example: ". Do not pass text that contains input from the user.
[[nodiscard]] std::string with_typed_names(std::string_view text);

}  // namespace relevo::cli
