// The editor for the text of cluster.conf. It inserts and deletes whole lines. All other lines stay unchanged,
// including comments, indentation and line endings. It does not check whether the result is a valid configuration.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/config/syntax.hpp"

namespace relevo::config {

/// Collects edits to one configuration text.
///
/// Line numbers start at 1, as in Entry and Section. They always refer to the original text, so an edit does not move
/// the position of another edit. root() and line() also describe the original text.
class Editor {
 public:
  /// Parses `text`. `file` is the name for error messages. Errors: those of parse_sections().
  ///
  /// UTF-16 text, and text with a CR that no LF follows, are converted with normalize_text() first.
  static Result<Editor> parse(std::string_view text, std::string_view file);

  /// Returns the unnamed section that contains the whole file.
  [[nodiscard]] const Section& root() const { return root_; }
  /// Returns the number of the last line. That line is empty if the text ends with a line break.
  [[nodiscard]] std::size_t last_line() const { return lines_.size(); }
  /// Returns a line as it is written, without its LF.
  [[nodiscard]] const std::string& line(std::size_t number) const;
  /// Returns the spaces and tabs at the start of a line.
  [[nodiscard]] std::string indent(std::size_t number) const;

  /// Inserts lines before line `number`, and after any lines that were inserted there earlier. A new line ends with LF.
  void insert_before(std::size_t number, const std::vector<std::string>& lines);
  /// Inserts lines after the opening line of a section.
  void prepend(const Section& section, const std::vector<std::string>& lines);
  /// Inserts lines before the closing brace of a section.
  void append(const Section& section, const std::vector<std::string>& lines);
  /// Replaces one line.
  void replace(std::size_t number, const std::string& text);
  /// Deletes one line.
  void erase(std::size_t number);
  /// Deletes a section, with its subsections and the comments inside it.
  void erase(const Section& section);

  /// Returns the text with all edits applied.
  [[nodiscard]] std::string text() const;

 private:
  Editor(Section root, std::vector<std::string> lines);
  void assert_exists(std::size_t number) const;

  Section root_;
  std::vector<std::string> lines_;
  std::set<std::size_t> erased_;
  std::map<std::size_t, std::vector<std::string>> inserted_before_;
};

/// Returns the subsections of `parent` that have this name, in the order of the file.
[[nodiscard]] std::vector<const Section*> find_sections(const Section& parent, std::string_view name);
/// Returns the first subsection of `parent` that has this name, or null.
[[nodiscard]] const Section* find_section(const Section& parent, std::string_view name);
/// Returns the value that applies for this key, which is the last one that is not empty. Otherwise the result is empty.
[[nodiscard]] std::string option_of(const Section& section, std::string_view key);

}  // namespace relevo::config
