// Records what a cleanup has erased from a node's history, until the probes have restored it (rule P8 in
// docs/internals/safety.md). The record consists of transient attributes, because the scheduler reads it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/history/node_history.hpp"

namespace relevo::controller {

/// Collects the facts that one cleanup erases on one node.
class ErasedHistory {
 public:
  /// Examines the entries of a resource just before they are erased.
  void add(op_history::ResourceEntries entries);
  /// Adds the facts to the node's record.
  void store(cib::Document& cib, std::string_view uuid) const;

 private:
  std::string resources_, unfencing_devices_;
};

/// Returns whether the pending entry of `next` must not replace the last entry, which has this task and exit code.
///
/// A resource is probed after its failure has expired. A pending probe proves nothing, so the entry of the failed
/// operation must stay until the result. A node that left in between would otherwise seem to run no copy.
[[nodiscard]] bool outlasts_pending_probe(std::string_view task, int rc, const executor::Operation& next);

/// Adds those of the space-separated IDs to the node's record that its history lacks.
/// No probe follows the cleanup of a deleted resource, so its history stays missing although it may be active.
void record_missing_histories(cib::Document& cib, op_history::NodeHistory history, std::string_view uuid,
                              std::string_view ids);

/// Removes the node's record. Returns whether it had one.
bool clear_erased_history(cib::Document& cib, std::string_view uuid);

/// Removes the resources that an administrator has verified to be stopped from the node's record, and returns them.
std::vector<std::string> confirm_erased_resources(cib::Document& cib, std::string_view uuid,
                                                  const std::function<bool(const std::string&)>& is_stopped);

}  // namespace relevo::controller
