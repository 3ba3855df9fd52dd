// A keepalived.conf as statements and blocks, each with its file and line. What the words mean stands in values.hpp.
// Source: keepalived.conf(5), "Configuration parser" and "Advanced configuration".
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/keepalived/finding.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::keepalived {

/// Longest file, and most statements that all files of one server may have.
constexpr std::size_t largest_file = 1U << 20;
constexpr std::size_t most_statements = 400'000;

/// `word word { statements }`. Quotes are gone from the words; escapes within quotes stay as they are written.
struct Statement {
  std::vector<std::string> words;
  std::vector<Statement> block;
  bool has_block = false;
  Place at;
  /// The word at this position, or an empty one.
  [[nodiscard]] const std::string& word(std::size_t index) const;
};

struct SourceFile {
  std::string path;
  std::string text;
};
/// All files that an `include` means: the name as written, and the file that it stands in.
using Include = std::function<Result<std::vector<SourceFile>>(const std::string& name, const std::string& from)>;

struct Text {
  std::vector<Statement> statements;
  Findings findings;
  std::optional<Place> missing_include;  ///< the first include without wildcards whose file does not exist
  std::vector<Place> absolute_includes;  ///< these are read on this host, whichever server the file is for
};

/// Reads one server's configuration. `host` decides about lines with `@name`; when it is empty, such lines are an
/// error.
[[nodiscard]] Text read_text(const SourceFile& file, const std::string& host, const Include& include);

}  // namespace relevo::cli::keepalived
