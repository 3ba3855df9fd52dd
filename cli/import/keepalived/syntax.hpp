// Parses keepalived.conf into statements and blocks with their source locations. configuration.hpp interprets the
// keywords. Source: keepalived.conf(5), "Configuration parser" and "Advanced configuration".
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "cli/import/keepalived/finding.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::keepalived {

/// The maximum size of one file, in bytes.
constexpr std::size_t max_file_size = 1U << 20;
/// The maximum number of statements in all files of one node.
constexpr std::size_t max_statements = 400'000;

/// A statement of the form `word word { statements }`, where the block is optional.
/// Double quotes are removed from the words. Escape sequences within quotes are preserved.
struct Statement {
  std::vector<std::string> words;
  std::vector<Statement> block;
  bool has_block = false;
  SourceLocation at;
  std::string text{};  ///< the words as written, with their quotes; a command line has its own quoting rules
  /// Returns the word at `index`, or an empty string if there is none.
  [[nodiscard]] const std::string& word(std::size_t index) const;
};

struct SourceFile {
  std::string path;
  std::string text;
  std::string directory{};  ///< the value of `${_PWD}`: where the file is on its own node; by default, where `path` is
};
/// Returns the files that an `include` matches. `name` is the pattern as written, and `from` is the including file.
/// The error `include_not_copied` of the kind not_found counts as a missing file.
using Include = std::function<Result<std::vector<SourceFile>>(const std::string& name, const std::string& from)>;

/// An include that matches no file on this host.
struct MissingInclude {
  SourceLocation at;
  std::string pattern;  ///< the path on the node, which may contain wildcards
};

/// The parsed files of one node.
struct ParsedConfig {
  std::vector<Statement> statements;
  Findings findings;
  std::vector<MissingInclude> missing_includes;
};

/// Parses the configuration of one node. Syntax errors are recorded in the result's findings.
/// `host` selects the `@name` lines. If it is empty, such lines are errors.
[[nodiscard]] ParsedConfig parse_config(const SourceFile& file, const std::string& host, const Include& include);

}  // namespace relevo::cli::keepalived
