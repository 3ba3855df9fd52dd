// A board on a screen of some size, as lines. Pure.
#pragma once

#include <optional>

#include "cli/console/board.hpp"

namespace relevo::cli::console {

struct Line {
  std::string text;
  Tone tone = Tone::plain;
  bool selected = false;
};

/// What the person has done with the picture.
struct Look {
  std::size_t cursor = 0;  ///< over nodes, then resources, as far as they are shown
  std::string filter;      ///< only rows that contain it
  std::int64_t now = 0;
};

/// What the cursor is on. One of the two is empty.
struct Selection {
  std::string node, resource;
};

/// Rows that the filter leaves.
[[nodiscard]] std::size_t count_rows(const Board& board, const Look& look);
[[nodiscard]] Selection selected(const Board& board, const Look& look);
/// `height` lines at most, none longer than `width`. What does not fit says how much it is.
[[nodiscard]] std::vector<Line> draw(const Board& board, const Look& look, std::size_t width, std::size_t height);
/// Breaks long lines between words, so that none is wider than `width`. Continuation lines are indented.
[[nodiscard]] std::string wrap_lines(const std::string& text, std::size_t width);
/// `12 s`, `8 min`, `3 h`, `5 d`.
[[nodiscard]] std::string age_text(std::int64_t seconds);

}  // namespace relevo::cli::console
