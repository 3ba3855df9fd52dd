// What a core has to say to people: values, which the shell logs and the tests compare.
#pragma once

#include <fmt/format.h>

#include <string>
#include <utility>
#include <vector>

#include "common/message/message.hpp"

namespace relevo {

enum class Level { trace, debug, info, notice, warning, error };

struct Note {
  Level level = Level::info;
  UserMessage message;
  bool operator==(const Note&) const = default;
};
using Notes = std::vector<Note>;

/// Returns a note for developers. Its level is `debug` or `trace`, and its text is not in the catalogue.
template <class... Args>
[[nodiscard]] Note debug_note(Level level, fmt::format_string<Args...> format, Args&&... args) {
  return Note{level, verbatim(fmt::format(format, std::forward<Args>(args)...))};
}

}  // namespace relevo
