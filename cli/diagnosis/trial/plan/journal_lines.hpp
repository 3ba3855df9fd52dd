// Selects the lines of a trial's journal that its report shows.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli::trial {

/// Returns the lines of the output of `journalctl --no-hostname`, with a limited length and only printable characters.
/// It omits the messages of journald itself, and those of systemd about the units of journald.
[[nodiscard]] std::vector<std::string> shown_journal_lines(std::string_view output);

}  // namespace relevo::cli::trial
