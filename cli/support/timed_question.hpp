// A question that a script can leave unanswered.
#pragma once

#include <chrono>
#include <string_view>

namespace relevo::cli {

/// Asks a question whose default answer is yes. Returns false if the user answers no, or interrupts the command.
///
/// A script can inherit a terminal, so the function asks only if the input and the output are terminals and no input is
/// waiting. It returns true if no answer arrives within `limit`.
[[nodiscard]] bool may_continue(std::string_view question, std::chrono::milliseconds limit);

}  // namespace relevo::cli
