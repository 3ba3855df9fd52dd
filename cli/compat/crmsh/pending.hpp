// The pending changes of the `configure` level. They are kept in a copy of the CIB, and committed as one atomic change.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// Waits up to one hour for the running cluster to become idle.
Status wait_for_idle_cluster();

/// A CIB with changes that are not committed yet. Call open() before any other method except has_changes().
class PendingCib {
 public:
  /// Reads the selected CIB again, unless changes are pending. Pending changes follow a switch to another CIB that has
  /// the same configuration, such as a new shadow CIB.
  Status open();
  /// Returns the CIB including the pending changes.
  [[nodiscard]] const cib::Document& document() const { return document_; }
  /// Returns the CIB without the pending changes.
  [[nodiscard]] const cib::Document& committed() const { return committed_; }
  [[nodiscard]] const session::Session& session() const { return *session_; }
  [[nodiscard]] bool has_changes() const { return changed_; }

  /// Runs an edit on a draft, and keeps the result if it is valid. It may refer to objects that a later edit creates.
  Status change(const std::function<Status(edit::Draft&, edit::EditResult&)>& edit);
  /// Checks and commits the changes. Unless `force` is set, fails if another client has changed the same objects.
  Status commit(bool force = false);
  /// Prints what the cluster would do after a commit.
  Status preview();
  /// Drops the pending changes.
  void discard() { changed_ = false; }

 private:
  [[nodiscard]] std::vector<cib::Operation> operations() const;
  [[nodiscard]] Status check_concurrent_changes() const;

  std::optional<session::Session> session_;
  std::string file_;  ///< the file of `session_`, or empty for the cluster
  cib::Document committed_, document_;
  bool changed_ = false;
};

}  // namespace relevo::cli::crmsh
