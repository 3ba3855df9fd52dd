// Finds the last configuration change in the history and computes the change that reverts it.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// A planned undo.
struct Undo {
  Entry change;  ///< what is reverted
  /// The operations fail with not_found if the configuration changes before they are applied. Send them with
  /// `cib::ClientName::reverts` set to `change.version`, so that the next undo reverts the change before this one.
  std::vector<cib::Operation> operations;
  /// The resources, constraints and other named objects that the undo deletes: `db (ocf:heartbeat:pgsql)`.
  std::vector<UserMessage> deletes;
  /// The command had no lasting effect, like `pcs resource restart`, or only one that no undo reverts.
  bool changes_nothing = false;
  std::vector<UserMessage> warnings{};  ///< name the nodes and the state that the undo does not bring back
};

/// Returns the changes that successive undos would revert, oldest first. Unlike changes_in_effect(), it omits those of
/// agents. `document` is the current CIB.
[[nodiscard]] std::vector<Entry> undoable_changes(const cib::Document& document, const std::vector<Entry>& history);
/// Returns all entries that came after the last step of a change in effect, newest first. Reverting them in this order
/// gives the configuration that the change has left.
[[nodiscard]] std::vector<const Entry*> changes_since(const std::vector<Entry>& history, std::string_view version);

/// Plans the undo of the last change of an administrator. The nodes and what agents have written stay as they are.
/// It never skips an administrator's change: if that one cannot be reverted exactly, it fails.
/// Errors: not_found (nothing to undo), try_again (the history does not have the current version yet), unsupported.
Result<Undo> plan_undo(const cib::Document& document, const std::vector<Entry>& history);

}  // namespace relevo::events
