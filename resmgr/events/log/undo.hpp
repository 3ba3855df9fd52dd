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
  /// The command had no lasting effect on the configuration, like `pcs resource restart`.
  bool changes_nothing = false;
};

/// Plans the undo of the last change. It never skips a change: if that one cannot be reverted exactly, it fails.
/// Errors: not_found (nothing to undo), try_again (the history does not have the current version yet), unsupported.
Result<Undo> plan_undo(const cib::Document& document, const std::vector<Entry>& history);

}  // namespace relevo::events
