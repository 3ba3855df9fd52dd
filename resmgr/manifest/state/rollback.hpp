// The automatic rollback of `relevo apply --rollback-after`. docs/internals/manifest.md has the safety argument.
//
// The change itself contains the record of its rollback. Each resource manager derives the next step from the CIB
// alone, so the rollback depends neither on the command nor on its node.
#pragma once

#include <optional>

#include "common/base/note.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/manifest/state/failures.hpp"
#include "resmgr/manifest/state/running.hpp"

namespace relevo::manifest {

/// A rollback that is neither canceled nor complete.
struct PendingRollback {
  /// The numbers are stored in the CIB.
  enum class Stage : std::uint8_t {
    preparing,  ///< the command has only disabled the resources that it will remove
    applied,    ///< the change is complete, and its resources have time to start
    reverting,  ///< the rollback has disabled the resources that it will remove
  };

  Stage stage = Stage::applied;
  WallTime deadline{};
  std::string user{};
  std::string first_version{};  ///< the configuration version that the first step of the command made
  std::string last_version{};   ///< the version that the last step made; empty if another change came between the steps
  RunningResources expected{};  ///< while reverting, only the resources that did not start
  std::string changes{};        ///< see changed_objects()
  std::optional<FailureBaseline> baseline{};  ///< the record of an earlier release has none
};

/// Returns whether the element is the record of a pending rollback.
[[nodiscard]] bool is_rollback_record(const pugi::xml_node& element);
/// Returns whether the document has a rollback record, without parsing it.
[[nodiscard]] bool has_rollback(const cib::Document& document);
/// Returns the pending rollback. A damaged record has an expired deadline and no changes.
[[nodiscard]] std::optional<PendingRollback> pending_rollback(const cib::Document& document);
/// Writes the record into the document, in place of an earlier one.
void store_rollback(cib::Document& document, const PendingRollback& rollback);
/// Returns a copy of the document without the record.
[[nodiscard]] cib::Document without_rollback(const cib::Document& document);
/// Returns the configuration version that the next change of the document will have.
[[nodiscard]] std::string next_version(const cib::Document& document);

/// The resources that have failed since one change. A cleanup, a failure-timeout or the loss of a node removes a
/// failure from the CIB, so each resource manager remembers them.
struct ObservedFailures {
  std::string first_version{};  ///< identifies the change
  std::set<std::string> resources{};
};

/// Returns `known` with the failures that the document shows. It drops those of an earlier change.
[[nodiscard]] ObservedFailures observe_failures(const cib::Document& document, ObservedFailures known, LocalTime now);

/// What a resource manager knows besides the CIB. Its partition must have quorum.
struct RollbackContext {
  LocalTime now;
  bool is_dc = true;
  bool is_idle = true;
  ObservedFailures failures{};  ///< from observe_failures() for the same document
};

/// A change that advances or ends a pending rollback.
struct RollbackStep {
  cib::Change change;                  ///< starts with a version guard, so only one node can make it
  Note event;                          ///< to be recorded if the change succeeds
  std::vector<std::string> cleanup{};  ///< the resources whose failures must then be cleared
};

/// Returns the step that is due, if any.
[[nodiscard]] std::optional<RollbackStep> next_rollback_step(const cib::Document& document,
                                                             const RollbackContext& context);

}  // namespace relevo::manifest
