// Lays out the dashboard as lines of text for a given screen size. It does not access the terminal.
#pragma once

#include <optional>

#include "resmgr/status/dashboard.hpp"

namespace relevo::cli::mon {

/// One line of the screen.
struct Line {
  std::string text;
  status::RowStyle row_style = status::RowStyle::plain;
  bool selected = false;
};

/// The view state: the cursor, the filter and the current time.
struct ViewState {
  std::size_t cursor = 0;  ///< an index into the filtered rows: first nodes, then resources
  std::string filter;      ///< show only the rows that contain this text
  std::int64_t now = 0;    ///< Unix time
};

/// The node or resource under the cursor. At most one field is set.
struct Selection {
  std::string node, resource;
};

/// Returns the number of node and resource rows that match the filter.
[[nodiscard]] std::size_t count_rows(const status::Dashboard& dashboard, const ViewState& view_state);
[[nodiscard]] Selection selected(const status::Dashboard& dashboard, const ViewState& view_state);
/// Returns at most `height` lines of at most `width` bytes. A node or resource list that is cut off shows a row count.
[[nodiscard]] std::vector<Line> draw(const status::Dashboard& dashboard, const ViewState& view_state, std::size_t width,
                                     std::size_t height);
/// Breaks long lines between words, so that none is wider than `width`. Continuation lines are indented.
[[nodiscard]] std::string wrap_lines(const std::string& text, std::size_t width);
/// Formats an age as `12 s`, `8 min`, `3 h` or `5 d`.
[[nodiscard]] std::string age_text(std::int64_t seconds);

}  // namespace relevo::cli::mon
