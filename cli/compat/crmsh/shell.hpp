// The command interpreter of crm. It keeps the current level and the pending changes of `configure`.
#pragma once

#include <optional>
#include <string>

#include "cli/compat/crmsh/language/script.hpp"
#include "cli/compat/crmsh/pending.hpp"

namespace relevo::cli::crmsh {

/// Returns the name that a typed word stands for. Case does not matter, and `_` equals `-`.
/// The word may be a unique prefix of a name, or a unique selection of its letters, such as `cfg`.
[[nodiscard]] std::optional<std::string> resolve_name(const std::string& word, const Words& names);

/// Runs commands. The methods that return an int return an exit code.
class Shell {
 public:
  /// Runs one command, or enters or leaves a level.
  int run(const Words& words);
  /// Commits the pending changes of `configure`. On a terminal it asks first, and discards them unless confirmed.
  int finish();

  /// Returns whether a command has ended the session.
  [[nodiscard]] bool ended() const { return ended_; }
  /// Returns the current level, which is empty at the top.
  [[nodiscard]] std::string level() const { return entered_.empty() ? "" : entered_.back(); }
  /// Returns the completion candidates for the start of a line.
  [[nodiscard]] Words complete(const std::string& prefix);

 private:
  int dispatch(const std::string& level, const Words& words);
  int run_in(const std::string& level, const std::string& verb, const Words& words);
  int change_level(const Words& words);
  int leave();

  Words entered_;  ///< the levels that were entered, the outermost one first
  PendingCib pending_;
  bool ended_ = false;
};

}  // namespace relevo::cli::crmsh
