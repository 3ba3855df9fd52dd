// Expands file name patterns, as in the include statements of other programs' configuration files.
#pragma once

#include <glob.h>

#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli {

/// Returns a pattern that matches only `path`.
[[nodiscard]] inline std::string escape_glob(std::string_view path) {
  std::string pattern;
  for (const char c : path) {
    if (std::string_view("*?[]{}\\").find(c) != std::string_view::npos) pattern += '\\';
    pattern += c;
  }
  return pattern;
}

/// Returns the sorted paths that match `pattern`, which may also contain `{a,b}`.
[[nodiscard]] inline std::vector<std::string> glob_paths(const std::string& pattern) {
  glob_t found{};
  const int code = ::glob(pattern.c_str(), GLOB_BRACE, nullptr, &found);
  std::vector<std::string> paths;
  for (std::size_t i = 0; code == 0 && i < found.gl_pathc; ++i) paths.emplace_back(found.gl_pathv[i]);
  ::globfree(&found);
  return paths;
}

}  // namespace relevo::cli
