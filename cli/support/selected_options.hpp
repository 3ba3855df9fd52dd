// Finds some options in a command line whose other options belong to a command that is not selected yet.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/args/parser.hpp"

namespace relevo::cli {

/// The result of select_options().
struct SelectedOptions {
  std::vector<args::Match> options;
  std::vector<std::string> others;  ///< all other arguments, in their order

  /// Returns whether `options` contains this option.
  [[nodiscard]] bool has(std::string_view name) const;
};

/// Parses only the named options. A malformed one also stays in `others`, for the command to report.
[[nodiscard]] SelectedOptions select_options(const std::vector<std::string>& args,
                                             const std::vector<std::string>& flags,
                                             const std::vector<std::string>& with_value);

/// Removes the pcs options --debug and --request-timeout, and warns that they have no effect.
[[nodiscard]] std::vector<std::string> without_ignored_options(const std::vector<std::string>& args);

}  // namespace relevo::cli
