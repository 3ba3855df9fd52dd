// The size of the terminal on standard output.
#pragma once

#include <cstddef>
#include <optional>

namespace relevo::cli {

/// Returns the width from COLUMNS, or else from the terminal. Returns nothing if neither has one.
[[nodiscard]] std::optional<std::size_t> terminal_columns();
/// Returns the height from LINES, or else from the terminal. Returns nothing if neither has one.
[[nodiscard]] std::optional<std::size_t> terminal_rows();

}  // namespace relevo::cli
