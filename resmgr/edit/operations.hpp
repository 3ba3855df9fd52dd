// Validates and edits the operations of a primitive, and adds the default operations from the agent's metadata.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// A requested operation, such as `monitor interval=10s`.
struct OperationSpec {
  std::string action;
  Pairs options;
};
using OperationSpecs = std::vector<OperationSpec>;

/// Removes empty options, and corrects the case of values such as `role=promoted`. pcs does so for new resources only.
void normalize_options(OperationSpec& operation);
/// Validates the operations and replaces legacy role names in them. `agent` is null if there is no metadata.
///
/// `updated` is the existing primitive in an update, and empty otherwise. In an update, an operation may reuse the ID
/// of an operation with the same action, and the last of several duplicates wins. Otherwise duplicates are errors.
void check_operations(const EditContext& context, const AgentMetadata* agent, OperationSpecs& operations,
                      EditResult& change, const pugi::xml_node& updated = {});
/// Returns `operations` plus the agent's suggested operations for all other actions, sorted by action.
/// With `only_monitors`, only suggested monitors are added. If no monitor results, one with a 60 s interval is added.
[[nodiscard]] OperationSpecs with_defaults(OperationSpecs operations, const AgentMetadata* agent, bool only_monitors,
                                           EditResult& change);
/// Returns whether both have the same action and interval, which is how the cluster identifies an operation.
[[nodiscard]] bool is_same_operation(const pugi::xml_node& op, const OperationSpec& operation);
/// Appends the operation to the primitive, with the IDs that pcs generates.
/// `is_new` is true for a new primitive. pcs uses other IDs for OCF_CHECK_LEVEL when the primitive already exists.
void write_operation(const Draft& draft, pugi::xml_node primitive, const OperationSpec& operation, bool is_new);

/// Writes each operation in place of an existing one with the same action and role, or appends it if there is none.
/// Prefers the one that also has the same interval and check level. Adds an error if another one has that interval.
void replace_operations(const Draft& draft, pugi::xml_node primitive, const OperationSpecs& operations,
                        EditResult& change);

/// Adds an operation. A second one with the same action, role and check level needs --force.
/// A second one with the same action and interval is an error.
[[nodiscard]] EditResult add_operation(const EditContext& context, const std::string& resource, OperationSpec operation,
                                       const MetadataLoader& load_metadata);
/// Deletes the operations of this action that have exactly the given options, or all of them if no options are given.
[[nodiscard]] EditResult remove_operation(const EditContext& context, const std::string& resource,
                                          const OperationSpec& operation);
/// Deletes the operation with this ID.
[[nodiscard]] EditResult remove_operation(const EditContext& context, const std::string& operation_id);

}  // namespace relevo::edit
