// Reads and sets the options of a section of cluster.conf. A section is named by its path, such as `quorum.device`.
// All other lines, including comments, are preserved.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/config/syntax.hpp"

namespace relevo::config {

/// Option names and their values, in the order in which they are written.
using NamedValues = std::vector<std::pair<std::string, std::string>>;
/// Option values by name.
using OptionValues = std::map<std::string, std::string>;

/// Returns all sections with this path below `root`. An empty path selects `root` itself.
[[nodiscard]] std::vector<const Section*> sections_at(const Section& root, std::string_view path);
/// Returns the options of those sections. If an option is repeated, its last value applies.
[[nodiscard]] OptionValues options_at(const Section& root, std::string_view path);

/// Sets options, and returns the new text. An empty value removes the option. Creates missing sections, and removes a
/// section that becomes empty. Errors: a syntax error.
Result<std::string> set_options(std::string_view text, const std::string& path, const NamedValues& values);

}  // namespace relevo::config
