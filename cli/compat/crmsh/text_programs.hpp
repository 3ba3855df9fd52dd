// Passes text through the user's editor or through a filter command.
#pragma once

#include <functional>
#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::crmsh {

/// Applies the changed text.
using ApplyText = std::function<Status(const std::string& text)>;

/// Opens the text in the editor, and calls `apply` if it was changed. If that fails, the text is kept in a file.
Status edit_text(const std::string& text, const ApplyText& apply);
/// Pipes the text through a shell command, and calls `apply` if the output differs. Fails if the command fails.
Status filter_text(const std::string& command, const std::string& text, const ApplyText& apply);

}  // namespace relevo::cli::crmsh
