// The `configure` level of crm. It collects edits in a pending copy of the CIB and commits them as one atomic change.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/compat/crmsh/text.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::crmsh {

/// Prints `ERROR: ...` on standard error and returns the exit code 1.
int report_error(const UserMessage& what);

/// Waits up to one hour for the running cluster to become idle. Returns the exit code.
int wait_for_idle_cluster();

/// The state of the `configure` level. All methods that return an int return an exit code.
class Configure {
 public:
  /// If `waits` is true, each commit to the running cluster waits until the cluster is idle.
  explicit Configure(bool waits = false) : waits_(waits) {}

  /// Runs one command, such as `show`, `primitive ...` or `commit`.
  int run(const Statement& words);
  /// Commits the pending changes, if there are any.
  int commit();
  /// Prints what the cluster would do after a commit (`ptest`).
  int plan();
  [[nodiscard]] bool has_changes() const { return changed_; }
  /// Returns the CIB including the pending changes, or null if the CIB cannot be read.
  [[nodiscard]] const cib::Document* document() { return open(false) ? &*document_ : nullptr; }
  /// Returns the names of the commands of this level.
  [[nodiscard]] static std::vector<std::string> commands();

 private:
  /// Commits or previews the difference between the session's CIB and the pending copy.
  int send(const session::CommitOptions& options);
  /// Reads the CIB again, unless changes are pending. Returns false on failure, and prints the error if
  /// `reports_errors`.
  bool open(bool reports_errors = true);
  /// Applies all statements to the pending copy. If one fails, none is applied.
  int apply(const std::vector<Statement>& statements, Existing existing);
  int show(const Statement& words) const;
  int save(const Statement& words) const;
  int load(const Statement& words);
  int edit(const Statement& words);
  int remove(const Statement& words);
  int rename(const Statement& words);
  int verify() const;
  /// Replaces the elements with the IDs in `only` by the statements in `text`.
  /// If `only` is empty, replaces all resources, constraints, tags, properties and defaults.
  int replace_from_text(const std::string& text, const std::vector<std::string>& only);

  std::optional<session::Session> session_;
  std::optional<cib::Document> document_;  ///< the CIB including the pending changes
  bool changed_ = false;
  bool waits_;
};

}  // namespace relevo::cli::crmsh
