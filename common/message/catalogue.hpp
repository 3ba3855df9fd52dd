// Access to the compiled catalogue. generate.py builds its table from the files in common/message/catalogue.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "common/message/message.hpp"

namespace relevo {

/// One entry of the catalogue. In a pattern, `{name}` stands for an argument, and `{{` and `}}` for a brace.
struct CatalogueEntry {
  std::string_view code;
  std::string_view argument_list;     ///< the names of the arguments, separated by commas
  std::string_view english, spanish;  ///< only the messages that the web UI shows have a Spanish text

  [[nodiscard]] std::string_view pattern(Language language) const {
    return language == Language::spanish && !spanish.empty() ? spanish : english;
  }
  [[nodiscard]] std::vector<std::string_view> argument_names() const;
  /// Returns the position of the argument with that name.
  [[nodiscard]] std::optional<std::size_t> position_of(std::string_view name) const;
};

/// Returns the number of entries.
[[nodiscard]] std::size_t catalogue_size();
/// Returns the entry at a position below catalogue_size(). The entries are sorted by code.
[[nodiscard]] CatalogueEntry catalogue_entry(std::size_t position);
/// Returns the entry with that code.
[[nodiscard]] std::optional<CatalogueEntry> find_in_catalogue(std::string_view code);

}  // namespace relevo
