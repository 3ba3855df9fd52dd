// Reads lines from a terminal, with editing, history and tab completion. line_editor.hpp has the line editor.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace relevo::cli::crmsh {

/// An interactive prompt. It keeps its history in memory only.
class Prompt {
 public:
  /// Returns the completion candidates for the text before the cursor.
  using Complete = std::function<std::vector<std::string>(const std::string& prefix)>;
  explicit Prompt(Complete complete) : complete_(std::move(complete)) {}

  /// Reads one line. Returns nullopt after Ctrl-D on an empty line or a read error, and an empty string after Ctrl-C.
  std::optional<std::string> read(const std::string& prompt);

 private:
  Complete complete_;
  std::vector<std::string> history_;  ///< the history, oldest line first
};

}  // namespace relevo::cli::crmsh
